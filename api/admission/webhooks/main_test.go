// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"go.uber.org/goleak"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	crwebhook "sigs.k8s.io/controller-runtime/pkg/webhook"

	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/certificates"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	operatorNamespace = "c5c3-system"
	installation      = "cinder-operator"
	operatorAccount   = "system:serviceaccount:c5c3-system:cinder-operator"
	limit             = 60 * time.Second
)

// The hub of this package is a real API server. It calls the webhooks of this process through the
// shipped configurations.
var (
	admin    client.Client
	operator client.Client
	hub      *rest.Config
	// account is the operator's account with the permissions of the shipped manifests. The webhooks
	// use it as well.
	account client.Client
	// webhooksAt is the address at which the API server calls the webhooks.
	webhooksAt string
)

func TestMain(m *testing.M) { testenv.Main(m, setUp) }

func setUp(suite *testenv.Suite) error {
	ctrl.SetLogger(logr.Discard())
	before := goleak.IgnoreCurrent()
	suite.Cleanup(func() error { return goleak.Find(before) })
	server := testenv.Hub()
	if err := suite.Start(server); err != nil {
		return err
	}
	hub, admin = server.Config, server.Client
	ctx, stop := context.WithCancel(context.Background())
	ended, err := start(ctx, server)
	suite.Cleanup(func() error {
		stop()
		if ended == nil {
			return nil
		}
		return <-ended
	})
	return err
}

func start(ctx context.Context, environment *testenv.Server) (ended chan error, err error) {
	scheme := testenv.Scheme
	user, err := environment.AddUser(envtest.User{Name: operatorAccount, Groups: []string{"system:masters"}}, nil)
	if err != nil {
		return nil, err
	}
	if operator, err = client.New(user.Config(), client.Options{Scheme: scheme}); err != nil {
		return nil, err
	}
	limited, err := environment.AddUser(envtest.User{Name: operatorAccount}, nil)
	if err != nil {
		return nil, err
	}
	if account, err = client.New(limited.Config(), client.Options{Scheme: scheme}); err != nil {
		return nil, err
	}
	for _, path := range []string{"rbac/00-namespace.yaml", "rbac/role.yaml", "rbac/bindings.yaml", "rbac/certificate.yaml", "webhook/role.yaml"} {
		if err := apply(ctx, filepath.Join("..", "..", "..", "config", path)); err != nil {
			return nil, fmt.Errorf("apply %s: %w", path, err)
		}
	}
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	webhooksAt = fmt.Sprintf("127.0.0.1:%d", port)
	if err := configure(ctx, port); err != nil {
		return nil, err
	}
	certificate, err := certificates.New(certificates.Options{
		Namespace: operatorNamespace, Name: installation, Rotate: true, ExtraNames: []string{"localhost"},
		Timing: certificates.Timing{Interval: time.Second, Handover: 4 * time.Second, Settle: 2 * time.Second},
	})
	if err != nil {
		return nil, err
	}
	mgr, err := ctrl.NewManager(limited.Config(), ctrl.Options{
		Scheme:                  scheme,
		Metrics:                 metricsserver.Options{BindAddress: "0"},
		GracefulShutdownTimeout: new(10 * time.Second),
		WebhookServer: crwebhook.NewServer(crwebhook.Options{
			Host: "127.0.0.1", Port: port, TLSOpts: []func(*tls.Config){certificate.Configure},
		}),
	})
	if err != nil {
		return nil, err
	}
	if err := errors.Join(certificate.SetupWithManager(mgr), SetupWithManager(mgr, Options{
		Reader: mgr.GetAPIReader(), CheckNamespace: checkNamespace, RolloutNamespace: operatorNamespace, Restarts: change.Between, Advice: advice.For,
	})); err != nil {
		return nil, err
	}
	result := make(chan error, 1)
	go func() { result <- mgr.Start(ctx) }()
	return result, served(ctx)
}

// checkNamespace refuses the namespace of the operator, as the operator does.
func checkNamespace(namespace string) error {
	if namespace == operatorNamespace {
		return errors.New("it holds credentials of the operator")
	}
	return nil
}

// served waits until the API server gets responses from the webhooks.
func served(ctx context.Context) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, limit, true, func(ctx context.Context) (bool, error) {
		probe := newBackend("default", "served")
		last = admin.Create(ctx, probe, client.DryRunAll)
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("the webhooks are not served: %w; the last answer: %w", err, last)
	}
	return nil
}

func freePort() (int, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer func() { _ = l.Close() }()
	return l.Addr().(*net.TCPAddr).Port, nil
}

// apply creates the objects of a manifest.
func apply(ctx context.Context, path string) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	documents := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(content), 4096)
	for {
		obj := &unstructured.Unstructured{}
		if err := documents.Decode(obj); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if len(obj.Object) == 0 {
			continue
		}
		if err := admin.Create(ctx, obj); err != nil {
			return err
		}
	}
}

// configure applies the shipped webhook configurations. It replaces the Service by the address of
// this process. The configurations have no CA yet.
func configure(ctx context.Context, port int) error {
	content, err := os.ReadFile(filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
	if err != nil {
		return err
	}
	address := func(c *admissionregistrationv1.WebhookClientConfig) {
		c.URL = new(fmt.Sprintf("https://localhost:%d%s", port, *c.Service.Path))
		c.Service = nil
	}
	documents := yaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(content)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		var obj client.Object
		if bytes.Contains(document, []byte("kind: MutatingWebhookConfiguration")) {
			config := &admissionregistrationv1.MutatingWebhookConfiguration{}
			if err := yaml.Unmarshal(document, config); err != nil {
				return err
			}
			for i := range config.Webhooks {
				address(&config.Webhooks[i].ClientConfig)
			}
			obj = config
		} else if bytes.Contains(document, []byte("kind: ValidatingWebhookConfiguration")) {
			config := &admissionregistrationv1.ValidatingWebhookConfiguration{}
			if err := yaml.Unmarshal(document, config); err != nil {
				return err
			}
			for i := range config.Webhooks {
				address(&config.Webhooks[i].ClientConfig)
			}
			obj = config
		} else {
			continue
		}
		if err := admin.Create(ctx, obj); err != nil {
			return err
		}
	}
}
