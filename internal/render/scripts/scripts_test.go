// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// image is a folder with the files of an image and the mounted scripts.
type image struct {
	*testing.T
	root string
}

// mounted returns the files that a pod sees in its folder of scripts, by path. Without a pod, it returns all.
func mounted(detaching []string, pods ...scripts.Pod) map[string]string {
	data, files := scripts.ConfigMap(rendertest.Cinder(), detaching...).Data, map[string]string{}
	for path, key := range scripts.Keys() {
		if len(pods) == 0 || slices.ContainsFunc(pods, func(p scripts.Pod) bool { return slices.Contains(p.Paths(), path) }) {
			files[path] = data[key]
		}
	}
	return files
}

// newImage mounts the scripts of the pods, or all scripts if there is no pod.
func newImage(t *testing.T, pods ...scripts.Pod) image {
	t.Helper()
	i := image{T: t, root: t.TempDir()}
	for name, text := range mounted(nil, pods...) {
		i.write("etc/cinder/scripts/"+name, text)
	}
	data := filepath.Join(i.root, "var/lib/openstack/etc/cinder")
	i.write("etc/cinder/cinder.conf.d/cinder.conf",
		"[DEFAULT]\napi_paste_config = "+data+"/api-paste.ini\nresource_query_filters_file = "+data+"/resource_filters.json\n")
	return i
}

func (i image) write(path, text string) {
	i.Helper()
	file := filepath.Join(i.root, path)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		i.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
		i.Fatal(err)
	}
}

// run starts a script with the image's folder of commands on the PATH.
func (i image) run(bin string, env []string, script string, args ...string) (output string, err error) {
	cmd := exec.CommandContext(i.Context(), filepath.Join(i.root, "etc/cinder/scripts", script), args...)
	cmd.Env = append([]string{"PATH=" + filepath.Join(i.root, bin) + ":" + os.Getenv("PATH")}, env...)
	out, err := cmd.CombinedOutput()
	return strings.ReplaceAll(string(out), i.root, ""), err
}

// found is a fake uwsgi that prints its arguments.
const found = `#!/bin/sh
echo "$(basename "$0") $*"
echo "paste=${OS_DEFAULT__API_PASTE_CONFIG-}"
echo "filters=${OS_DEFAULT__RESOURCE_QUERY_FILTERS_FILE-}"
`

func TestStart_FindsTheDataFilesOfTheImage(t *testing.T) {
	const paste, filters = "OS_DEFAULT__API_PASTE_CONFIG", "OS_DEFAULT__RESOURCE_QUERY_FILTERS_FILE"
	for name, c := range map[string]struct {
		bin   string
		files []string
		env   []string
		conf  string
		want  string
	}{
		"LOCI, which cinder.conf names": {
			bin:   "var/lib/openstack/bin",
			files: []string{"var/lib/openstack/etc/cinder/api-paste.ini", "var/lib/openstack/etc/cinder/resource_filters.json"},
			want:  "uwsgi -x\npaste=\nfilters=\n",
		},
		"Kolla": {
			bin: "var/lib/kolla/venv/bin",
			files: []string{
				"var/lib/kolla/venv/etc/cinder/api-paste.ini", "var/lib/kolla/venv/etc/cinder/resource_filters.json",
				"etc/cinder/api-paste.ini", "etc/cinder/resource_filters.json",
			},
			want: "uwsgi -x\npaste=/var/lib/kolla/venv/etc/cinder/api-paste.ini\nfilters=/var/lib/kolla/venv/etc/cinder/resource_filters.json\n",
		},
		"Debian": {
			bin:   "usr/bin",
			files: []string{"etc/cinder/api-paste.ini", "etc/cinder/resource_filters.json", "usr/share/cinder-common/api-paste.ini"},
			want:  "uwsgi -x\npaste=/etc/cinder/api-paste.ini\nfilters=/etc/cinder/resource_filters.json\n",
		},
		"Debian without a configuration": {
			bin:   "usr/bin",
			files: []string{"etc/cinder/resource_filters.json", "usr/share/cinder-common/api-paste.ini"},
			want:  "uwsgi -x\npaste=/usr/share/cinder-common/api-paste.ini\nfilters=/etc/cinder/resource_filters.json\n",
		},
		"named by the image": {
			bin:  "usr/bin",
			env:  []string{paste + "=/a.ini", filters + "=/f.json"},
			want: "uwsgi -x\npaste=/a.ini\nfilters=/f.json\n",
		},
		"named in spec.extraConfig": {
			bin:   "usr/bin",
			files: []string{"etc/cinder/api-paste.ini", "etc/cinder/resource_filters.json"},
			conf:  "resource_query_filters_file = $state_path/filters.json\n",
			want:  "uwsgi -x\npaste=/etc/cinder/api-paste.ini\nfilters=\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			i := newImage(t)
			i.write(c.bin+"/cinder-manage", "")
			i.write(c.bin+"/uwsgi", found)
			for _, file := range c.files {
				i.write(file, "")
			}
			if c.conf != "" {
				i.write("etc/cinder/cinder.conf.d/cinder.conf", c.conf)
			}
			if got, err := i.run(c.bin, c.env, "start", "uwsgi", "-x"); err != nil || got != c.want {
				t.Errorf("started %q, error %v; want %q", got, err, c.want)
			}
		})
	}
}

func TestStart_GivesTheAPIALanguage(t *testing.T) {
	for name, c := range map[string]struct {
		env  []string
		want string
	}{
		"none":              {nil, "C.UTF-8\n"},
		"that of the image": {[]string{"LC_ALL=", "LANG=en_US.UTF-8"}, "en_US.UTF-8\n"},
	} {
		t.Run(name, func(t *testing.T) {
			i := newImage(t)
			i.write("usr/bin/cinder-manage", "")
			i.write("usr/bin/uwsgi", "#!/bin/sh\necho \"$LC_ALL\"\n")
			if got, err := i.run("usr/bin", c.env, "start", "uwsgi"); err != nil || !strings.HasSuffix(got, "\n"+c.want) {
				t.Errorf("got %q, error %v; want %q", got, err, c.want)
			}
		})
	}
}

// The kernel's setting is a stand-in, because a test cannot boot another kernel.
func TestStart_LetsTheAPIListenOnWhatTheKernelHas(t *testing.T) {
	for name, c := range map[string]struct{ setting, want string }{
		"both families":                 {"echo 0", "uwsgi --http [::]:8776 a b\n"},
		"no IPv6":                       {"exit 1", "uwsgi --http :8776 a b\n"},
		"sockets that serve one family": {"echo 1", "uwsgi --http :8776 a b\n"},
	} {
		t.Run(name, func(t *testing.T) {
			i := newImage(t)
			i.write("usr/bin/cinder-manage", "")
			i.write("usr/bin/uwsgi", found)
			i.write("usr/bin/cat", "#!/bin/sh\n"+c.setting)
			if got, err := i.run("usr/bin", nil, "start", "uwsgi", "--http", "[::]:8776", "a b"); err != nil || !strings.Contains(got, c.want) {
				t.Errorf("got %q, error %v; want %q", got, err, c.want)
			}
		})
	}
}

func TestStart_SaysWhatIsMissing(t *testing.T) {
	i := newImage(t)
	i.write("usr/bin/cinder-manage", "")
	i.write("usr/bin/uwsgi", found)
	got, err := i.run("usr/bin", nil, "start", "uwsgi")
	want := "the image lacks a readable api-paste.ini in /usr/etc/cinder or /etc/cinder; " +
		"set the variable OS_DEFAULT__API_PASTE_CONFIG in the image to its path\n"
	if err != nil || !strings.HasPrefix(got, want) {
		t.Errorf("got %q, error %v; want %q", got, err, want)
	}
}

// Debian's uwsgi is a link, and its Python and HTTP parts are plugins.
func TestStart_LoadsThePluginsOfDebiansUWSGI(t *testing.T) {
	for name, link := range map[string]bool{"with the alternative": true, "without": false} {
		t.Run(name, func(t *testing.T) {
			i := newImage(t)
			i.write("usr/bin/cinder-manage", "")
			i.write("usr/bin/uwsgi-core", found)
			if link {
				if err := os.Symlink("uwsgi-core", filepath.Join(i.root, "usr/bin/uwsgi")); err != nil {
					t.Fatal(err)
				}
			}
			i.write("etc/cinder/api-paste.ini", "")
			i.write("etc/cinder/resource_filters.json", "")
			got, err := i.run("usr/bin", nil, "start", "uwsgi", "--http", ":8776")
			if want := "uwsgi-core --plugins http,python3 --http :8776\n"; err != nil || !strings.HasPrefix(got, want) {
				t.Errorf("got %q, error %v; want %q", got, err, want)
			}
		})
	}
}

func TestStart_ChecksAnImage(t *testing.T) {
	i := newImage(t)
	i.write("bin/python3", `#!/bin/sh
case "$2" in *"'rbd'"*) exit 1 ;; esac
`)
	for _, command := range []string{"cinder-manage", "cinder-status", "cinder-scheduler", "cinder-backup", "uwsgi", "qemu-img", "rbd", "nsenter"} {
		i.write("bin/"+command, "")
	}
	i.write("etc/cinder/api-paste.ini", "")
	i.write("etc/cinder/resource_filters.json", "")
	// The commands of this machine must not count as those of the image.
	for _, command := range []string{"dirname", "printenv", "readlink", "sed"} {
		i.write("bin/"+command, "#!/bin/sh\nPATH='"+os.Getenv("PATH")+"' exec "+command+` "$@"`)
	}
	env := []string{"PATH=" + filepath.Join(i.root, "bin")}
	got, err := i.run("bin", env, "start", "check")
	if want := "the image lacks the command cinder-volume\nthe image lacks the command ceph, for Ceph\nthe image lacks the module rbd of python3, for Ceph\n"; err == nil || got != want {
		t.Errorf("got %q, error %v; want %q", got, err, want)
	}
	i.write("bin/cinder-volume", "")
	i.write("bin/ceph", "")
	i.write("bin/python3", "#!/bin/sh\n")
	got, err = i.run("bin", env, "start", "check")
	if want := "the image has what the pods of a Cinder need\n"; err != nil || got != want {
		t.Errorf("got %q, error %v; want %q", got, err, want)
	}
}

func TestSudo_RunsTheCommandAsItIs(t *testing.T) {
	i := newImage(t)
	i.write("usr/bin/cinder-manage", "#!/bin/sh\nsudo cinder-rootwrap /etc/cinder/rootwrap.conf echo 'a b' c\nsudo -n echo d\n")
	got, err := i.run("usr/bin", nil, "start", "cinder-manage")
	if want := "a b c\nd\n"; err != nil || got != want {
		t.Errorf("got %q, error %v; want %q", got, err, want)
	}
}
