// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/exp/apidiff"
)

// The baseline of the Go API is source text, because the compiler's export data is large, unreadable
// and tied to a version of Go. The check compiles this text against the dependencies of the tree.
//
// apidiff compares only the types that a package declares itself. So the text also has each type of
// an internal package that the API exposes, for example through an alias.

// goAPI is the compiled packages of a module.
type goAPI struct {
	types.Importer
	module string
	// public are the packages outside internal and test, without commands.
	public []*types.Package
}

func loadGoAPI(ctx context.Context, root string) (*goAPI, error) {
	out, err := runGo(ctx, root, "list", "-e", "-f", `{{if and .GoFiles (ne .Name "main")}}{{.Module.Path}} {{.ImportPath}}{{end}}`, "./...")
	if err != nil {
		return nil, err
	}
	api := &goAPI{}
	var paths []string
	for line := range strings.Lines(out) {
		var path string
		api.module, path, _ = strings.Cut(strings.TrimSpace(line), " ")
		if !strings.Contains(path+"/", "/internal/") && !strings.HasPrefix(path+"/", api.module+"/test/") {
			paths = append(paths, path)
		}
	}
	if out, err = runGo(ctx, root, append([]string{"list", "-export", "-deps", "-f", "{{.ImportPath}}\t{{.Export}}"}, paths...)...); err != nil {
		return nil, err
	}
	exports := names{}
	exports.addLines(strings.Split(out, "\n"))
	api.Importer = importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		if exports[path] == "" {
			return nil, os.ErrNotExist
		}
		return os.Open(filepath.Clean(exports[path]))
	})
	for _, path := range paths {
		pkg, err := api.Import(path)
		if err != nil {
			return nil, fmt.Errorf("import %s: %w", path, err)
		}
		api.public = append(api.public, pkg)
	}
	return api, nil
}

// packageMark starts the line with the import path before each package of a baseline.
const packageMark = "\n// Package "

// qualifiedName matches a type name as declaration writes it.
var qualifiedName = regexp.MustCompile(`«([^»]+)»\.([\pL\pN_]+)`)

// declarations returns the exported declarations, and the types of the module that they refer to.
func (api *goAPI) declarations() string {
	var queue []types.Object
	for _, pkg := range api.public {
		for _, name := range pkg.Scope().Names() {
			if token.IsExported(name) {
				queue = append(queue, pkg.Scope().Lookup(name))
			}
		}
	}
	packages := map[string]*types.Package{}
	qualify := func(pkg *types.Package) string {
		packages[pkg.Path()] = pkg
		return "«" + pkg.Path() + "»"
	}
	declared := map[string]map[string]string{} // by import path and name
	for ; len(queue) > 0; queue = queue[1:] {
		obj := queue[0]
		path := obj.Pkg().Path()
		if declared[path] == nil {
			declared[path], packages[path] = map[string]string{}, obj.Pkg()
		}
		if declared[path][obj.Name()] != "" {
			continue
		}
		declared[path][obj.Name()] = declaration(obj, qualify)
		for _, ref := range qualifiedName.FindAllStringSubmatch(declared[path][obj.Name()], -1) {
			if strings.HasPrefix(ref[1]+"/", api.module+"/") {
				queue = append(queue, packages[ref[1]].Scope().Lookup(ref[2]))
			}
		}
	}
	var out strings.Builder
	for _, path := range slices.Sorted(maps.Keys(declared)) {
		out.WriteString(packageMark + path + "\n" + sourceFile(packages[path], declared[path], packages))
	}
	return out.String()
}

// sourceFile joins the declarations of a package, and adds their imports.
func sourceFile(pkg *types.Package, declared map[string]string, packages map[string]*types.Package) string {
	var imports, body strings.Builder
	prefixes := map[string]string{pkg.Path(): ""}
	for _, name := range slices.Sorted(maps.Keys(declared)) {
		body.WriteString(qualifiedName.ReplaceAllStringFunc(declared[name], func(match string) string {
			ref := qualifiedName.FindStringSubmatch(match)
			if _, imported := prefixes[ref[1]]; !imported {
				as := packages[ref[1]].Name()
				for declared[as] != "" || slices.Contains(slices.Collect(maps.Values(prefixes)), as+".") {
					as += "_"
				}
				prefixes[ref[1]] = as + "."
				fmt.Fprintf(&imports, "import %s %q\n", as, ref[1])
			}
			return prefixes[ref[1]] + ref[2]
		}))
	}
	return "package " + pkg.Name() + "\n" + imports.String() + body.String()
}

// declaration returns the source of an object. A type comes with its exported methods.
func declaration(obj types.Object, qualify types.Qualifier) string {
	text := types.TypeString(obj.Type(), qualify)
	switch obj := obj.(type) {
	case *types.Const:
		value := obj.Val().ExactString()
		switch obj.Type().Underlying() {
		case types.Typ[types.UntypedRune]:
			value = `'\x00' + ` + value
		case types.Typ[types.UntypedFloat], types.Typ[types.Float32], types.Typ[types.Float64]:
			value = "1.0 * " + value // the exact value can be a fraction of integers
		}
		if strings.HasPrefix(text, "untyped ") {
			return fmt.Sprintf("const %s = %s\n", obj.Name(), value)
		}
		return fmt.Sprintf("const %s %s = %s\n", obj.Name(), text, value)
	case *types.Var:
		return fmt.Sprintf("var %s %s\n", obj.Name(), text)
	case *types.Func:
		return fmt.Sprintf("func %s%s {}\n", obj.Name(), strings.TrimPrefix(text, "func"))
	}
	// text is the name of the type with its type parameters.
	if alias, ok := obj.Type().(*types.Alias); ok {
		return fmt.Sprintf("type %s = %s\n", text, types.TypeString(alias.Rhs(), qualify))
	}
	out := fmt.Sprintf("type %s %s\n", text, underlying(obj.Type(), qualify))
	if named, ok := obj.Type().(*types.Named); ok {
		for m := range named.Methods() {
			if m.Exported() {
				out += fmt.Sprintf("func (%s) %s%s {}\n", types.TypeString(m.Signature().Recv().Type(), qualify),
					m.Name(), strings.TrimPrefix(types.TypeString(m.Type(), qualify), "func"))
			}
		}
	}
	return out
}

// underlying returns the source of the underlying type, without the fields that other packages cannot use.
func underlying(t types.Type, qualify types.Qualifier) string {
	s, ok := t.Underlying().(*types.Struct)
	if !ok {
		return types.TypeString(t.Underlying(), qualify)
	}
	out := "struct {\n"
	for field := range s.Fields() {
		if field.Embedded() {
			out += "\t" + types.TypeString(field.Type(), qualify) + "\n"
		} else if field.Exported() {
			out += "\t" + field.Name() + " " + types.TypeString(field.Type(), qualify) + "\n"
		}
	}
	if !types.Comparable(t) {
		out += "\t_ func() // not comparable\n"
	}
	return out + "}"
}

// releasedAPI imports the packages of a baseline, and all other packages from the tree.
type releasedAPI struct {
	tree     types.Importer
	files    *token.FileSet
	sources  map[string]*ast.File
	compiled map[string]*types.Package
	// breaks has the errors of the type checker. They occur when a dependency has dropped a type.
	breaks []string
}

// Import implements types.Importer.
func (r *releasedAPI) Import(path string) (*types.Package, error) {
	if r.sources[path] == nil {
		return r.tree.Import(path)
	}
	if r.compiled[path] == nil {
		config := types.Config{Importer: r, IgnoreFuncBodies: true, Error: func(err error) {
			r.breaks = append(r.breaks, "Go API does not compile: "+strconv.Quote(err.Error()))
		}}
		r.compiled[path], _ = config.Check(path, r.files, []*ast.File{r.sources[path]}, nil) // config.Error gets the errors
	}
	return r.compiled[path], nil
}

// compareGoAPI returns the incompatible changes since the declarations of a baseline.
func compareGoAPI(declarations string, now *goAPI) ([]string, error) {
	r := &releasedAPI{tree: now, files: token.NewFileSet(), sources: map[string]*ast.File{}, compiled: map[string]*types.Package{}}
	for _, part := range strings.Split(declarations, packageMark)[1:] {
		path, source, _ := strings.Cut(part, "\n")
		var err error
		if r.sources[path], err = parser.ParseFile(r.files, path, source, parser.SkipObjectResolution); err != nil {
			return nil, err
		}
	}
	for path := range r.sources {
		subject := "Go package " + strings.TrimPrefix(path, now.module+"/") + ": "
		current, err := now.Import(path)
		if err != nil {
			r.breaks = append(r.breaks, subject+"removed")
			continue
		}
		released, err := r.Import(path)
		if err != nil {
			return nil, err
		}
		if released.Name() != current.Name() {
			r.breaks = append(r.breaks, subject+"renamed to "+current.Name())
		}
		for _, change := range apidiff.Changes(released, current).Changes {
			if !change.Compatible {
				r.breaks = append(r.breaks, subject+change.Message)
			}
		}
	}
	slices.Sort(r.breaks)
	return r.breaks, nil
}
