// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"go.uber.org/goleak"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/apiservers"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

var (
	testScheme = runtime.NewScheme()
	// The two API servers of the package's tests. They share no CA: each of them
	// rejects the credentials of the other.
	hubConfig, targetConfig *rest.Config
	hubAdmin, targetAdmin   client.Client
	targetEnvironment       *envtest.Environment
)

// soon ends a wait before any of the longTimeouts.
const soon = 45 * time.Second

func TestMain(m *testing.M) { testenv.Main(m, setUp) }

func setUp(suite *testenv.Suite) error {
	log.SetLogger(logr.Discard())
	utilruntime.Must(clientgoscheme.AddToScheme(testScheme))
	utilruntime.Must(v1alpha1.AddToScheme(testScheme))
	utilruntime.Must(apiextensionsv1.AddToScheme(testScheme))
	suite.Cleanup(func() error { return goleak.Find() })

	folder, err := os.MkdirTemp("", "clusters-")
	if err != nil {
		return err
	}
	suite.Cleanup(func() error { return os.RemoveAll(folder) })
	hub, target := testenv.Hub(), &testenv.Server{}
	// The address of the keys for hub tokens must be the one on which the hub listens.
	hub.ControlPlane.GetAPIServer().Configure().Set("external-hostname", "127.0.0.1")
	targetEnvironment = &target.Environment
	if err := errors.Join(auditWatches(targetEnvironment, folder), shareToken(folder, &hub.Environment, targetEnvironment)); err != nil {
		return err
	}
	err = suite.Start(hub, target)
	hubConfig, hubAdmin = hub.Config, hub.Client
	targetConfig, targetAdmin = target.Config, target.Client
	return err
}

// sharedToken is a token of an administrator that both API servers accept, like one of a common
// identity provider.
const sharedToken = "shared-by-both"

func shareToken(folder string, with ...*envtest.Environment) error {
	file := filepath.Join(folder, "tokens.csv")
	for _, environment := range with {
		environment.ControlPlane.GetAPIServer().Configure().Append("token-auth-file", file)
	}
	return os.WriteFile(file, []byte(sharedToken+",shared,shared,system:masters\n"), 0o600)
}

// watchLog is where the target's API server writes every watch that is begun.
var watchLog string

const auditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseStarted, ResponseComplete, Panic]
rules:
- level: Metadata
  verbs: [watch]
- level: None
`

func auditWatches(target *envtest.Environment, folder string) error {
	policy := filepath.Join(folder, "policy.yaml")
	watchLog = filepath.Join(folder, "watches.log")
	if err := os.WriteFile(policy, []byte(auditPolicy), 0o600); err != nil {
		return err
	}
	target.ControlPlane.GetAPIServer().Configure().
		Append("audit-policy-file", policy).Append("audit-log-path", watchLog).Append("audit-log-mode", "blocking")
	return nil
}

// watchesOf returns the request paths of all watches that an account has started on the target.
func watchesOf(t *testing.T, account string) []string {
	t.Helper()
	var out []string
	if err := apiservers.ReadAuditLog(watchLog, 0, func(event []byte) error {
		var entry struct {
			RequestURI string `json:"requestURI"`
			User       struct {
				Username string `json:"username"`
			} `json:"user"`
		}
		if err := json.Unmarshal(event, &entry); err != nil {
			return err
		}
		if strings.HasPrefix(entry.User.Username, account) {
			out = append(out, entry.RequestURI)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return out
}
