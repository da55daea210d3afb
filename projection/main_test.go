// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	_ "github.com/mariadb-operator/mariadb-operator/api/v1alpha1"
	"go.uber.org/goleak"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/test/testutil/testenv"
)

var (
	scheme = runtime.NewScheme()
	// apiServer is the API server that all tests of the package share. Each test has its own
	// namespace.
	apiServer *rest.Config
)

func TestMain(m *testing.M) { testenv.Main(m, setUp) }

func setUp(suite *testenv.Suite) error {
	log.SetLogger(zap.New())
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(gatewayv1.Install(scheme))
	suite.Cleanup(func() error { return goleak.Find() })
	crds, err := optionalCRDs()
	if err != nil {
		return err
	}
	server := &testenv.Server{CRDDirectoryPaths: crds}
	err = suite.Start(server)
	apiServer = server.Config
	return err
}

// optionalCRDs returns the CRD files of the optional kinds from their modules. It leaves out the
// CRD of the VerticalPodAutoscaler, which the tests need as a kind that is not served.
func optionalCRDs() ([]string, error) {
	var paths []string
	for module, files := range map[string][]string{
		"sigs.k8s.io/gateway-api": {"config/crd/standard/gateway.networking.k8s.io_httproutes.yaml"},
		"github.com/mariadb-operator/mariadb-operator": {
			"config/crd/bases/k8s.mariadb.com_databases.yaml",
			"config/crd/bases/k8s.mariadb.com_users.yaml",
			"config/crd/bases/k8s.mariadb.com_grants.yaml",
		},
	} {
		dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", module).Output()
		if err != nil {
			return nil, fmt.Errorf("find the module %s: %w", module, err)
		}
		for _, f := range files {
			paths = append(paths, filepath.Join(strings.TrimSpace(string(dir)), f))
		}
	}
	return paths, nil
}
