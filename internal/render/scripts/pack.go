// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"path"
	"strings"
)

// archivesDir is the folder below render.ScriptsDir with the archives of a pod.
const archivesDir = "packed/"

// jobsDir has programs, which a pod runs by their paths.
const jobsDir = "cinder_jobs/"

// importUnpacker ends each __init__.py of a packed package, so that Python finds the other modules.
const importUnpacker = "import cinder_packed\n"

// inPackedPackage reports whether a file is a Python file of a package whose modules are in archives.
func inPackedPackage(file string) bool {
	return path.Ext(file) == ".py" && path.Dir(file) != "." && !strings.HasPrefix(file, jobsDir)
}

// isPacked reports whether a file is in an archive. A pod mounts any other file at its path.
func isPacked(file string) bool {
	return inPackedPackage(file) && path.Base(file) != "__init__.py"
}

// shipped returns the content that a pod gets for a file of the folder pods.
func shipped(file, content string) string {
	if path.Ext(file) == ".py" {
		content = withoutComments(content)
	}
	if inPackedPackage(file) && !isPacked(file) {
		content += importUnpacker
	}
	return content
}

// pack compresses the text of an archive: the path and the source of each module, each followed by a zero
// byte. The result is text, because a rollback of the operator would remove binary data from the ConfigMap.
func pack(text string) string {
	var packed bytes.Buffer
	w := must(zlib.NewWriterLevel(&packed, zlib.BestCompression))
	must(w.Write([]byte(text)))
	must(0, w.Close())
	return base64.StdEncoding.EncodeToString(packed.Bytes())
}
