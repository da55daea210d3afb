# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""compare.py SOURCES MOUNTED: fails unless each Python file of a pod has the code of its source."""

import ast
import importlib
import pathlib
import sys

WITH_DOCSTRING = (ast.Module, ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)


def code_of(text: str) -> str:
    """Return the syntax tree without docstrings, with the line and the column of each node."""
    tree = ast.parse(text)
    for node in ast.walk(tree):
        if isinstance(node, WITH_DOCSTRING):
            if ast.get_docstring(node) is not None:
                del node.body[0]
            # A definition can end with a docstring.
            vars(node).update(end_lineno=0, end_col_offset=0)
    return ast.dump(tree, include_attributes=True)


sources, mounted = (pathlib.Path(folder).resolve() for folder in sys.argv[1:])
sys.path[0] = str(mounted)
packed = importlib.import_module("cinder_packed").SOURCES
problems = []
for source in sources.rglob("*.py"):
    name = source.relative_to(sources)
    file = mounted / name
    text = file.read_text() if file.exists() else packed[str(file)].decode()
    if code_of(text.removesuffix("import cinder_packed\n")) != code_of(
        source.read_text()
    ):
        problems.append(f"{name} has other code in a pod")
    if "__doc__" in text:
        problems.append(f"{name} reads a docstring, which is empty in a pod")
    if text.startswith("#!") != source.read_text().startswith("#!"):
        problems.append(f"{name} has lost its first line")
sys.exit("\n".join(problems) or 0)
