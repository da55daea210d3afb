// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package image

import (
	"bytes"
	"crypto/x509"
	"debug/elf"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"c5c3.io/cinder-operator/test/testutil/soak"
)

const (
	repository   = "../../.."
	binary       = "cinder-operator"
	certificates = "etc/ssl/certs/ca-certificates.crt"
	licences     = "licenses/THIRD-PARTY-LICENSES"
	user         = 65532
)

func TestImage(t *testing.T) {
	folder := copyOfTree(t)
	output := build(t, folder, "077")
	path := only(t, output, "*.tar")
	image := open(t, path)

	t.Run("is the same from another folder and another user", func(t *testing.T) {
		if bytes.Contains(image.files[binary].content, []byte(folder)) {
			t.Error("the binary contains the path of its sources")
		}
		if !soak.Enabled() {
			return // only "make soak" builds the image twice
		}
		again, err := os.ReadFile(only(t, build(t, repository, "022"), "*.tar"))
		if err != nil {
			t.Fatal(err)
		}
		first, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(first, again) {
			t.Error("two builds of the same sources differ")
		}
	})

	t.Run("holds the operator, CA certificates, licences and nothing else", func(t *testing.T) {
		got := map[string]string{}
		for name, file := range image.files {
			got[name] = fmt.Sprintf("%04o %d:%d", file.Mode, file.Uid, file.Gid)
		}
		want := map[string]string{
			binary: "0755 0:0", "etc/": "0755 0:0", "etc/ssl/": "0755 0:0", "etc/ssl/certs/": "0755 0:0",
			certificates: "0644 0:0", "licenses/": "0755 0:0", "licenses/LICENSE": "0644 0:0", licences: "0644 0:0",
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("files (-want +got):\n%s", diff)
		}
	})

	t.Run("has the licences of what it is made of", func(t *testing.T) {
		for _, part := range []string{"\nk8s.io/client-go v", "\nGo\n", "Apache License", "Redistribution and use in source and binary forms"} {
			if !bytes.Contains(image.files[licences].content, []byte(part)) {
				t.Errorf("%s does not hold %q", licences, part)
			}
		}
	})

	t.Run("has certificates that Go accepts as authorities", func(t *testing.T) {
		count := 0
		for block, rest := pem.Decode(image.files[certificates].content); block != nil; block, rest = pem.Decode(rest) {
			certificate, err := x509.ParseCertificate(block.Bytes)
			if err != nil {
				t.Fatal(err)
			}
			if !certificate.IsCA {
				t.Errorf("%s is no authority", certificate.Subject)
			}
			count++
		}
		if count < 100 {
			t.Errorf("%d certificates, want Mozilla's, which are more than 100", count)
		}
	})

	t.Run("has a static binary", func(t *testing.T) {
		program, err := elf.NewFile(bytes.NewReader(image.files[binary].content))
		if err != nil {
			t.Fatal(err)
		}
		for _, segment := range program.Progs {
			if segment.Type == elf.PT_INTERP {
				t.Error("the binary needs a dynamic linker, and the image has none")
			}
		}
	})

	t.Run("says who runs what", func(t *testing.T) {
		want := config{Created: "2023-11-14T22:13:20Z", Architecture: runtime.GOARCH, OS: "linux"}
		want.Config.User = fmt.Sprintf("%d:%d", user, user)
		want.Config.Entrypoint = []string{"/" + binary}
		want.Config.Labels = map[string]string{
			"org.opencontainers.image.title":       "cinder-operator",
			"org.opencontainers.image.description": "Runs OpenStack Cinder for a fleet of Kubernetes clusters",
			"org.opencontainers.image.licenses":    "Apache-2.0",
			"org.opencontainers.image.version":     "v1.2.3",
			"org.opencontainers.image.revision":    "0123456789ab",
		}
		if diff := cmp.Diff(want, image.config); diff != "" {
			t.Errorf("configuration (-want +got):\n%s", diff)
		}
		if want := "registry.example.org/c5c3/cinder-operator:v1.2.3"; image.name != want {
			t.Errorf("containerd calls the image %q, want %q", image.name, want)
		}
	})

	t.Run("runs without root's rights", func(t *testing.T) {
		if got := runIn(t, image); !strings.HasPrefix(got, "cinder-operator v1.2.3 (") {
			t.Errorf("cinder-operator --version printed %q, want version v1.2.3", got)
		}
	})

	t.Run("has an SBOM with the modules of the binary and their licences", func(t *testing.T) {
		content, err := os.ReadFile(only(t, output, "*.cdx.json"))
		if err != nil {
			t.Fatal(err)
		}
		var sbom struct {
			Metadata   struct{ Component struct{ Name string } }
			Components []struct {
				Name, Version string
				Licenses      []struct{ License struct{ ID string } }
			}
		}
		if err := json.Unmarshal(content, &sbom); err != nil {
			t.Fatal(err)
		}
		if name := sbom.Metadata.Component.Name; !strings.HasSuffix(name, "/cmd/cinder-operator") {
			t.Errorf("the SBOM is of %s, which does not name the program", name)
		}
		out, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Path}} {{.Version}} Apache-2.0",
			"k8s.io/client-go", "sigs.k8s.io/controller-runtime").Output()
		if err != nil {
			t.Fatal(err)
		}
		var components []string
		for _, c := range sbom.Components {
			if len(c.Licenses) == 0 {
				t.Fatalf("the SBOM has no licence for %s", c.Name)
			}
			components = append(components, c.Name+" "+c.Version+" "+c.Licenses[0].License.ID)
		}
		for _, want := range append(strings.Split(strings.TrimSpace(string(out)), "\n"), "std "+runtime.Version()+" BSD-3-Clause") {
			if !slices.Contains(components, want) {
				t.Errorf("the SBOM does not list %s", want)
			}
		}
	})
}

// Both ways to build the image contain a copy of its configuration.
func TestDockerfileAgreesWithTheArchive(t *testing.T) {
	dockerfile, err := os.ReadFile(filepath.Join(repository, "Dockerfile"))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"FROM scratch\n",
		fmt.Sprintf("\nUSER %d:%d\n", user, user),
		"\nENTRYPOINT [\"/" + binary + "\"]\n",
		`org.opencontainers.image.title="cinder-operator"`,
		`org.opencontainers.image.description="Runs OpenStack Cinder for a fleet of Kubernetes clusters"`,
		`org.opencontainers.image.licenses="Apache-2.0"`,
		"org.opencontainers.image.version=",
		"org.opencontainers.image.revision=",
	} {
		if !strings.Contains(string(dockerfile), want) {
			t.Errorf("the Dockerfile has no %q", want)
		}
	}
}

// copyOfTree copies the build context of the Dockerfile: the files that .dockerignore
// does not exclude.
func copyOfTree(t *testing.T) string {
	t.Helper()
	ignore, err := os.ReadFile(filepath.Join(repository, ".dockerignore"))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for line := range strings.Lines(string(ignore)) {
		name, ok := strings.CutPrefix(strings.TrimSpace(line), "!")
		if !ok {
			continue
		}
		// This process reads the files, so that go test notices when its cached result is outdated.
		source := filepath.Join(repository, name)
		if info, err := os.Stat(source); err != nil {
			t.Fatal(err)
		} else if info.IsDir() {
			err = os.CopyFS(filepath.Join(dir, name), os.DirFS(source))
			if err != nil {
				t.Fatal(err)
			}
			continue
		}
		content, err := os.ReadFile(source)
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), content, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// runIn unpacks the image and runs its entrypoint with --version. The process has the user and the
// root folder of the image.
func runIn(t *testing.T, image archive) string {
	t.Helper()
	root := t.TempDir()
	if err := os.Chmod(root, 0o755); err != nil {
		t.Fatal(err)
	}
	for _, name := range slices.Sorted(maps.Keys(image.files)) {
		file, path := image.files[name], filepath.Join(root, name)
		var err error
		if strings.HasSuffix(name, "/") {
			err = os.Mkdir(path, file.FileInfo().Mode().Perm())
		} else {
			err = os.WriteFile(path, file.content, file.FileInfo().Mode().Perm())
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	cmd := exec.CommandContext(t.Context(), image.config.Config.Entrypoint[0], "--version")
	cmd.Dir, cmd.Env = "/", []string{}
	cmd.SysProcAttr = &syscall.SysProcAttr{Chroot: root}
	if os.Getuid() == 0 {
		cmd.SysProcAttr.Credential = &syscall.Credential{Uid: user, Gid: user}
	} else {
		cmd.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
		cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getuid(), Size: 1}}
		cmd.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getgid(), Size: 1}}
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("run %s in the image: %v\n%s", cmd.Path, err, out)
	}
	return string(out)
}
