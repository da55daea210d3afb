// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package image

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// build runs hack/image.sh in dir and returns the folder with the archive and the SBOM. The umask
// mask makes new files unreadable for other users.
func build(t *testing.T, dir, mask string) string {
	t.Helper()
	output := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "bash", "-c", "umask "+mask+"; exec hack/image.sh")
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "OUTPUT="+output, "IMAGE=registry.example.org/c5c3/cinder-operator",
		"VERSION=v1.2.3", "REVISION=0123456789ab", "SOURCE_DATE_EPOCH=1700000000")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("hack/image.sh: %v\n%s", err, out)
	}
	return output
}

// only returns the single file in dir that matches the pattern.
func only(t *testing.T, dir, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(found) != 1 {
		t.Fatalf("%s in %s: found %q, %v; want one file", pattern, dir, found, err)
	}
	return found[0]
}

type descriptor struct {
	Digest      string
	Annotations map[string]string
}

type config struct {
	Created      string
	Architecture string
	OS           string `json:"os"`
	Config       struct {
		User       string
		Entrypoint []string
		Labels     map[string]string
	}
}

// archive is an image in an OCI archive.
type archive struct {
	// name is the name of the image in containerd after an import.
	name   string
	config config
	// files has the files and folders of the image by name.
	files map[string]file
}

type file struct {
	*tar.Header

	content []byte
}

func open(t *testing.T, path string) archive {
	t.Helper()
	packed, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = packed.Close() }()
	blobs := untar(t, packed)
	blob := func(d descriptor) []byte {
		return blobs["blobs/sha256/"+d.Digest[len("sha256:"):]].content
	}

	var index struct{ Manifests []descriptor }
	decode(t, blobs["index.json"].content, &index)
	if len(index.Manifests) != 1 {
		t.Fatalf("the archive holds %d images, want 1", len(index.Manifests))
	}
	var manifest struct {
		Config descriptor
		Layers []descriptor
	}
	decode(t, blob(index.Manifests[0]), &manifest)
	if len(manifest.Layers) != 1 {
		t.Fatalf("the image has %d layers, want 1", len(manifest.Layers))
	}
	a := archive{name: index.Manifests[0].Annotations["io.containerd.image.name"]}
	decode(t, blob(manifest.Config), &a.config)
	layer, err := gzip.NewReader(bytes.NewReader(blob(manifest.Layers[0])))
	if err != nil {
		t.Fatalf("read the layer: %v", err)
	}
	a.files = untar(t, layer)
	return a
}

func decode(t *testing.T, content []byte, into any) {
	t.Helper()
	if err := json.Unmarshal(content, into); err != nil {
		t.Fatalf("decode %q: %v", content, err)
	}
}

func untar(t *testing.T, packed io.Reader) map[string]file {
	t.Helper()
	files := map[string]file{}
	for r := tar.NewReader(packed); ; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		if err != nil {
			t.Fatalf("unpack: %v", err)
		}
		content, err := io.ReadAll(r)
		if err != nil {
			t.Fatalf("unpack %s: %v", header.Name, err)
		}
		files[header.Name] = file{header, content}
	}
}
