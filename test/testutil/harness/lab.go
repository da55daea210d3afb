// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/apiservers"
)

const (
	// HubName is the name of the hub in the lab.
	HubName = "hub"
	// ClustersNamespace is the namespace on the hub that holds the registrations.
	ClustersNamespace = "c5c3-clusters"
	// SystemNamespace is the namespace of the operator's account on every cluster.
	SystemNamespace = "c5c3-system"
	// account is the name of the operator's ServiceAccount.
	account = "cinder-operator"

	upTimeout      = 20 * time.Minute // with a cold cache, the lab first builds the control planes
	commandTimeout = 2 * time.Minute
)

// Options describe the lab that a suite needs.
type Options struct {
	// Targets is the number of target clusters. Their names are edge-1, edge-2 and so on.
	Targets int
	// Bare leaves the clusters without the operator's CRDs and accounts, for tests that install these
	// themselves.
	Bare bool
	// Images gives each cluster one real node instead of fake ones. They are folders of container images,
	// made by test/lab/image.sh. The nodes themselves run in the first one.
	Images []string
	// StorageNode is the folder of the image for a second real node of the hub, which has NFS and iSCSI.
	StorageNode string
	// IPv6 makes a hub with one real node IPv6-only.
	IPv6 bool
}

// Lab is one hub with its target clusters.
type Lab struct {
	Hub     *Cluster
	Targets map[string]*Cluster

	root, dir, binary, operator string
}

// Cluster is one cluster of the lab, with an administrator's credentials.
type Cluster struct {
	Name       string
	Kubeconfig string
	// Client reads from the API server, without a cache.
	Client client.Client
	Config *rest.Config

	lab     *Lab
	watcher client.WithWatch
}

// Main is the body of a package's TestMain. It starts the lab that the tests of the package share,
// stores it in *lab, runs the tests and stops the lab. It returns the exit code of the package.
func Main(m *testing.M, opts Options, lab **Lab) int {
	l, err := newLab(opts)
	if l != nil {
		defer l.down()
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "bring up the lab: %v\n", err)
		return 1
	}
	*lab = l
	return m.Run()
}

// Start starts a lab for one test and stops it at the end of the test. Tests use it if they change
// the clusters themselves, for example their CRDs or webhooks.
func Start(t testing.TB, opts Options) *Lab {
	t.Helper()
	l, err := newLab(opts)
	if l != nil {
		t.Cleanup(l.down)
	}
	if err != nil {
		t.Fatalf("bring up the lab: %v", err)
	}
	return l
}

// Attach connects to a lab that already runs in dir. It installs nothing, and does not stop the lab.
func Attach(t testing.TB, dir string, targets int) *Lab {
	t.Helper()
	root, err := repository()
	if err != nil {
		t.Fatal(err)
	}
	l := &Lab{root: root, dir: dir, binary: os.Getenv("CINDER_E2E_LAB"), Targets: map[string]*Cluster{}}
	if err := l.prepare(Options{Targets: targets, Bare: true}); err != nil {
		t.Fatal(err)
	}
	return l
}

// newLab starts a lab. It may return a lab together with an error. The caller must then stop this
// lab.
func newLab(opts Options) (*Lab, error) {
	root, err := repository()
	if err != nil {
		return nil, err
	}
	l := &Lab{root: root, Targets: map[string]*Cluster{}}
	if l.dir, err = os.MkdirTemp("", "e2e-"); err != nil {
		return nil, fmt.Errorf("make a folder for the lab: %w", err)
	}
	if err := l.build(); err != nil {
		return l, err
	}
	nodes := []string{"--nodes", "fake"}
	if len(opts.Images) > 0 {
		nodes = []string{"--nodes", "real", "--nodes-per-cluster", "1", "--images", strings.Join(opts.Images, ","), "--storage-node", opts.StorageNode}
		nodes = append(nodes, "--ipv6="+strconv.FormatBool(opts.IPv6))
	}
	// The lab's supervisor watches this process. A killed suite therefore leaves no processes behind.
	up := append([]string{"up", "--targets", strconv.Itoa(opts.Targets), "--owner-pid", strconv.Itoa(os.Getpid())}, nodes...)
	if out, err := l.runFor(upTimeout, up...); err != nil {
		return l, fmt.Errorf("%w\n%s", err, out)
	}
	err = l.prepare(opts)
	return l, err
}

// build sets the paths of the lab's and the operator's program. It builds a program if no
// environment variable contains its path.
func (l *Lab) build() error {
	l.binary, l.operator = filepath.Join(l.dir, "bin", "lab"), filepath.Join(l.dir, "bin", "cinder-operator")
	for _, b := range []struct {
		program *string
		// built is the environment variable with the path, if the Makefile has built the program.
		built string
		in    string
		args  []string
	}{
		{&l.binary, "CINDER_E2E_LAB", filepath.Join(l.root, "test", "lab"), []string{"build", "-o", l.binary, "."}},
		{&l.operator, "CINDER_E2E_OPERATOR", l.root, []string{"build", "-o", l.operator, "./cmd/cinder-operator"}},
	} {
		if path := os.Getenv(b.built); path != "" {
			*b.program = path
			continue
		}
		if out, err := command(upTimeout, b.in, "go", b.args...); err != nil {
			return fmt.Errorf("go %s in %s: %w\n%s", strings.Join(b.args, " "), b.in, err, out)
		}
	}
	return nil
}

// prepare connects to the clusters. Unless opts.Bare is set, it also installs the operator's CRDs and
// accounts.
func (l *Lab) prepare(opts Options) error {
	var err error
	if l.Hub, err = l.cluster(HubName); err != nil {
		return err
	}
	if !opts.Bare {
		if err := l.prepareHub(); err != nil {
			return err
		}
	}
	for i := range opts.Targets {
		name := fmt.Sprintf("edge-%d", i+1)
		if l.Targets[name], err = l.cluster(name); err != nil {
			return err
		}
		if opts.Bare {
			continue
		}
		if err := l.Targets[name].prepareTarget(); err != nil {
			return err
		}
	}
	return nil
}

func (l *Lab) cluster(name string) (*Cluster, error) {
	path := filepath.Join(l.dir, name+".kubeconfig")
	cfg, err := clientcmd.BuildConfigFromFlags("", path)
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig of %s: %w", name, err)
	}
	cfg.QPS, cfg.Burst = 500, 1000
	cfg.Timeout = 30 * time.Second
	c, err := client.NewWithWatch(cfg, client.Options{Scheme: Scheme})
	if err != nil {
		return nil, fmt.Errorf("make a client of %s: %w", name, err)
	}
	return &Cluster{Name: name, Kubeconfig: path, Client: c, Config: cfg, lab: l, watcher: c}, nil
}

func (l *Lab) down() {
	if out, err := l.runFor(commandTimeout, "down"); err != nil {
		fmt.Fprintf(os.Stderr, "take down the lab: %v\n%s", err, out)
	}
	if err := os.RemoveAll(l.dir); err != nil {
		fmt.Fprintf(os.Stderr, "remove the lab's folder: %v\n", err)
	}
}

// Run runs one command of the lab and returns the output. An error ends the test.
func (l *Lab) Run(t testing.TB, args ...string) string {
	t.Helper()
	out, err := l.runFor(commandTimeout, args...)
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return out
}

// Command runs one command of the lab and returns the error. Goroutines other than the test's own
// must use it instead of Run.
func (l *Lab) Command(args ...string) error {
	out, err := l.runFor(commandTimeout, args...)
	if err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
}

func (l *Lab) runFor(d time.Duration, args ...string) (string, error) {
	// The flag must come first. After a "--" it would belong to kubectl.
	args = append([]string{"--dir", l.dir}, args...)
	out, err := command(d, l.root, l.binary, args...)
	if err != nil {
		err = fmt.Errorf("lab %s: %w", strings.Join(args, " "), err)
	}
	return out, err
}

func command(d time.Duration, dir, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), d)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), apiservers.OneCore)
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	// A background process may keep the output pipe open. WaitDelay ends the wait in that case.
	cmd.WaitDelay = 5 * time.Second
	err := cmd.Run()
	return out.String(), err
}

func repository() (string, error) {
	out, err := command(commandTimeout, "", "go", "env", "GOMOD")
	if err != nil {
		return "", fmt.Errorf("find the repository: %w\n%s", err, out)
	}
	return filepath.Dir(strings.TrimSpace(out)), nil
}
