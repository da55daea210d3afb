// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/apiservers"
)

// serverTimeout is the time for the start and for the stop of a server, on a busy machine.
const serverTimeout = 2 * time.Minute

// Scheme has all typed kinds that the operator uses.
var Scheme = newScheme()

func newScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	builder := runtime.NewSchemeBuilder(clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, gatewayv1.Install, v1alpha1.AddToScheme)
	utilruntime.Must(builder.AddToScheme(scheme))
	return scheme
}

// Server is an API server with its etcd. The zero value serves only the kinds of Kubernetes.
type Server struct {
	envtest.Environment
	// Client is an administrator's, and has no cache. It is set by the start, like Config.
	Client client.WithWatch
}

// Hub returns a server with the operator's CRDs, which is not started yet.
func Hub() *Server {
	return &Server{CRDDirectoryPaths: []string{Path("config", "crd")}}
}

// Path returns the path of a file of the repository. Go runs a test in the folder of its package.
func Path(names ...string) string {
	const deepest = 10
	root := "."
	for range deepest {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
			break
		}
		root = filepath.Join(root, "..")
	}
	return filepath.Join(root, filepath.Join(names...))
}

func (s *Server) start() error {
	s.ErrorIfCRDPathMissing = true
	s.ControlPlaneStartTimeout = serverTimeout
	s.ControlPlaneStopTimeout = serverTimeout
	s.CRDInstallOptions.MaxTime = serverTimeout
	s.Scheme = Scheme
	// The default has 254 addresses, and the Services of a test stay after its end.
	s.ControlPlane.GetAPIServer().Configure().Set("service-cluster-ip-range", "10.0.0.0/16")
	config, err := s.Start()
	if err != nil {
		return fmt.Errorf("start an API server from KUBEBUILDER_ASSETS=%q (run the tests with make suite): %w", os.Getenv("KUBEBUILDER_ASSETS"), err)
	}
	config.QPS = -1
	s.Client, err = client.NewWithWatch(config, client.Options{Scheme: Scheme})
	return err
}

// Suite has what must end after the tests of a package.
type Suite struct{ cleanups []func() error }

// Cleanup adds a function that runs after the tests, before those that were added earlier. Its error fails the package.
func (s *Suite) Cleanup(f func() error) { s.cleanups = append(s.cleanups, f) }

// Start starts the servers side by side, and stops them after the tests.
func (s *Suite) Start(servers ...*Server) error {
	if err := apiservers.Frugal(); err != nil {
		return err
	}
	errs := make([]error, len(servers))
	var started sync.WaitGroup
	for i, server := range servers {
		s.Cleanup(server.Stop)
		started.Go(func() { errs[i] = server.start() })
	}
	started.Wait()
	return errors.Join(errs...)
}

// Run runs a manager or a server until the tests have ended.
func (s *Suite) Run(start func(context.Context) error) {
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- start(ctx) }()
	s.Cleanup(func() error {
		stop()
		return <-ended
	})
}

func (s *Suite) end() error {
	var errs []error
	for _, cleanup := range slices.Backward(s.cleanups) {
		errs = append(errs, cleanup())
	}
	return errors.Join(errs...)
}

// Main is the body of TestMain. It calls setUp, runs the tests, cleans up, and ends the process.
func Main(m *testing.M, setUp func(*Suite) error) {
	suite, code := &Suite{}, 1
	err := setUp(suite)
	if err == nil {
		code = m.Run()
	}
	if err := errors.Join(err, suite.end()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// Start starts a server for one test.
func Start(t testing.TB, server *Server) *Server {
	t.Helper()
	suite := &Suite{}
	t.Cleanup(func() {
		if err := suite.end(); err != nil {
			t.Error(err)
		}
	})
	if err := suite.Start(server); err != nil {
		t.Fatal(err)
	}
	return server
}
