// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/noauth"
	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// These are the cases of `make e2e-one-node`. They share a Cinder, and each one also runs alone.
func TestOneNode(t *testing.T) {
	f, operator := newSmallCinder(t, withModelQuotas)
	t.Run("the hub shows the report", func(t *testing.T) {
		f.expectSince(t, time.Now(), namedWithin, healthy...)
		f.expectService(t, smallBackend, v1alpha1.ServiceUp)
	})
	t.Run("a restart waits for a backup, which can be restored", func(t *testing.T) {
		full := f.startBackup(t, smallBackend)
		f.restoreAndDelete(t, f.restartsAfterABackup(t, operator, full))
		f.delete(t, full.resource)
	})
	t.Run("a second Cinder leaves the database alone", f.refusesASecondCinder)
	t.Run("the dumps of the sample", f.provesItsDumps)
	t.Run("a move of the database", f.movesItsDatabase)
	t.Run("a wave with a volume", f.testsAWaveWithAVolume)
	f.addSnapshotBackend(t)
	t.Run("snapshots on NFS, in a second zone", f.keepsDataWithSnapshots)
	t.Run("a backup without Nova", f.endsABackupWithoutNova)
	f.addModelBackends(t)
	t.Run("the model", f.followsTheModel)
	t.Run("the audit", f.repairsWhatTheAuditFinds)
	t.Run("interrupted removals", f.finishesInterruptedRemovals)
	t.Run("a data pool", f.writesToADataPool)
	t.Run("a failing backend", func(t *testing.T) { f.showsAFailingBackend(t, operator) })
}

// The backends of the small Cinder, as Deploy of the harness names them.
const smallBackend, smallBackups = "cinder-nfs", "cinder-backups"

// newSmallCinder returns a Cinder that is Ready. It needs only the hub and one node.
func newSmallCinder(t *testing.T, changes ...func(*v1alpha1.Cinder)) (*fixture, *harness.Operator) {
	t.Helper()
	f, operator := newSmallLab(t, harness.Options{}, changes...)
	f.deploySmall(t)
	return f, operator
}

// deploySmall creates the Cinder of newSmallLab, and waits until it is Ready.
func (f *fixture) deploySmall(t *testing.T) {
	t.Helper()
	f.createSmall(t)
	f.waitReady(t)
}

func (f *fixture) createSmall(t *testing.T) {
	t.Helper()
	f.exportFolder = f.cinder.Namespace // as in harness.Backend
	createExports(t, f.export(smallBackend), f.lab.Path("exports", "nfs.example.org", smallBackups))
	f.lab.Deploy(t, f.cinder)
}

// newSmallLab starts the servers and the operator for a Cinder that does not exist yet.
func newSmallLab(t *testing.T, opts harness.Options, changes ...func(*v1alpha1.Cinder)) (*fixture, *harness.Operator) {
	t.Helper()
	opts.Images = strings.Fields(os.Getenv("CINDER_E2E_IMAGES"))
	if len(opts.Images) == 0 {
		t.Skip("this test needs root on Debian; `make test-real` or `make e2e-real-faults` runs it")
	}
	t.Cleanup(func() { expectNothingLeft(t) })
	lab := harness.Start(t, opts)
	t.Cleanup(func() { showLogs(t, lab) })
	expectLabIgnoresProxy(t, lab)
	f := &fixture{lab: lab, target: lab.Hub, cinder: harness.Cinder(lab.Namespace(t, namespace), "cinder", "")}
	f.cinder.Spec.Database.Host = inFamily(t, lab.Hub, databaseIP)
	f.cinder.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}} // it starts sooner
	f.cinder.Spec.VolumeTypes = []v1alpha1.VolumeTypeSpec{{Name: smallBackend, Backend: smallBackend}}
	for _, change := range changes {
		change(f.cinder)
	}
	runServices(t, lab.Hub, f.cinder)
	// There is no registry.
	operator := lab.StartOperator(t, "--default-image-pull-policy=IfNotPresent", "--hub-host-access-namespaces="+namespace)
	f.api = blockStorage(t, lab.Hub, f.cinder, "0123456789abcdef0123456789abcdef")
	return f, operator
}

func createExports(t *testing.T, folders ...string) {
	t.Helper()
	for _, folder := range folders {
		if err := errors.Join(os.MkdirAll(folder, 0o755), os.Chown(folder, cinderUser, cinderUser)); err != nil {
			t.Fatal(err)
		}
	}
}

// attach adds backends to the small Cinder, each with a volume type of the same name.
func (f *fixture) attach(t *testing.T, all ...*v1alpha1.CinderBackend) {
	t.Helper()
	var names []string
	for _, b := range all {
		f.lab.Hub.Create(t, b)
		names = append(names, b.Name)
	}
	f.createVolumeTypes(t, names...)
	for _, b := range all {
		f.lab.WaitFor(t, timeout, b, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue})
		harness.Eventually(t, timeout, "the service of "+b.Name+" is up", harness.Seldom(func(context.Context) error {
			if status := f.status(t); status.ServiceOf(v1alpha1.ServiceVolume, b.Name).State != v1alpha1.ServiceUp {
				return fmt.Errorf("%+v, %s", status.Services, status.Reason)
			}
			return nil
		}))
	}
	f.waitReady(t)
}

// blockStorage returns a client of the Cinder API for a project. It goes through the API server to the Service.
func blockStorage(t *testing.T, c *harness.Cluster, cinder *v1alpha1.Cinder, project string) *gophercloud.ServiceClient {
	t.Helper()
	provider, err := noauth.NewClient(gophercloud.AuthOptions{Username: "admin", TenantName: project})
	if err != nil {
		t.Fatal(err)
	}
	client, err := rest.HTTPClientFor(c.Config)
	if err != nil {
		t.Fatal(err)
	}
	provider.HTTPClient = http.Client{Transport: withAPIKey{client.Transport, c, cinder}}
	api, err := noauth.NewBlockStorageNoAuthV3(provider, noauth.EndpointOpts{
		CinderEndpoint: fmt.Sprintf("%s/api/v1/namespaces/%s/services/%s:8776/proxy/v3", c.Config.Host, cinder.Namespace, cinder.Name),
	})
	if err != nil {
		t.Fatal(err)
	}
	return api
}

// withAPIKey sends the key of the operator's Jobs, because an API without Keystone refuses other callers.
type withAPIKey struct {
	http.RoundTripper
	on     *harness.Cluster
	cinder *v1alpha1.Cinder
}

func (w withAPIKey) RoundTrip(request *http.Request) (*http.Response, error) {
	var secret corev1.Secret
	name := client.ObjectKey{Namespace: w.cinder.Namespace, Name: render.APIKeysName(w.cinder.Name)}
	if err := w.on.Client.Get(request.Context(), name, &secret); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	request = request.Clone(request.Context())
	request.Header.Set("X-Cinder-API-Key", string(secret.Data[render.KeyAPIAccess]))
	return w.RoundTripper.RoundTrip(request)
}

// refusesOtherCallers calls the Service as another pod would.
func (f *fixture) refusesOtherCallers(t *testing.T) {
	plain, err := rest.HTTPClientFor(f.target.Config)
	if err != nil {
		t.Fatal(err)
	}
	api := f.apiVersion("3.0")
	api.ProviderClient = &gophercloud.ProviderClient{HTTPClient: *plain, TokenID: f.api.Token()}
	_, err = api.Get(t.Context(), api.ServiceURL("volumes"), &struct{}{}, nil) //nolint:bodyclose // Get closes it
	if !gophercloud.ResponseCodeIs(err, http.StatusForbidden) {
		t.Errorf("a caller without the key gets %v, want status 403", err)
	}
}

// cinderUser is the user and the group of Cinder's processes.
const cinderUser = 42424

// The addresses of the Services. The lab runs no DNS server.
const (
	databaseIP = "198.19.0.50"
	brokerIP   = "198.19.0.51"
	locksIP    = "198.19.0.52"
	glanceIP   = "198.19.0.53"
)

// inFamily returns the address of a Service, or its counterpart in a cluster with IPv6.
func inFamily(t *testing.T, on *harness.Cluster, ip string) string {
	t.Helper()
	var service corev1.Service
	on.Get(t, client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: "kubernetes"}, &service)
	if service.Spec.IPFamilies[0] == corev1.IPv6Protocol {
		return "fd00:c5c3:19::" + ip[strings.LastIndex(ip, ".")+1:]
	}
	return ip
}

// runServices runs the database and the message broker of a Cinder, and waits until they serve.
func runServices(t *testing.T, on *harness.Cluster, cinder *v1alpha1.Cinder) {
	t.Helper()
	const password = "p@ss:w/rd$&#%"
	for name, data := range map[string]map[string]string{
		cinder.Spec.Database.SecretRef.Name:  {"username": "cinder", "password": password},
		cinder.Spec.Messaging.SecretRef.Name: {"transport_url": "rabbit://cinder:secret@" + net.JoinHostPort(inFamily(t, on, brokerIP), "5672") + "/openstack"},
	} {
		on.Create(t, &corev1.Secret{ObjectMeta: named(name), StringData: data})
	}
	runServers(t, on, password, "default_pass = secret\ndefault_vhost = openstack\n")
}

const startMariaDB = "install -d -o mysql /run/mysqld && " +
	"{ test -d /data/mysql || mariadb-install-db --user=mysql --datadir=/data/mysql; } && " +
	"exec mariadbd --user=mysql --datadir=/data/mysql --bind-address='*' --skip-name-resolve --init-file=/etc/lab/init.sql"

// runServers runs MariaDB and RabbitMQ in the namespace default, each with a user cinder, and waits
// until they serve. brokerSettings are lines for rabbitmq.conf.
func runServers(t *testing.T, on *harness.Cluster, databasePassword, brokerSettings string) {
	t.Helper()
	on.Create(t, &corev1.Secret{Name: "services", Namespace: metav1.NamespaceDefault, StringData: map[string]string{
		"init.sql": "CREATE DATABASE IF NOT EXISTS cinder;\n" +
			"CREATE OR REPLACE USER cinder@'%' IDENTIFIED BY '" + databasePassword + "';\n" +
			"GRANT ALL ON cinder.* TO cinder@'%';\n",
		"rabbitmq.conf": "loopback_users = none\ndefault_user = cinder\n" + brokerSettings,
	}})
	pods := []*corev1.Pod{
		runService(t, on, "mariadb", databaseIP, 3306, startMariaDB),
		runService(t, on, "rabbitmq", brokerIP, 5672, "install -d -o rabbitmq /data/rabbitmq && "+
			"RABBITMQ_NODENAME=rabbit@localhost RABBITMQ_MNESIA_BASE=/data/rabbitmq RABBITMQ_CONFIG_FILE=/etc/lab/rabbitmq.conf exec rabbitmq-server"),
	}
	for _, pod := range pods {
		harness.Eventually(t, 2*time.Minute, pod.Name+" is ready", func(ctx context.Context) error {
			if err := on.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod); err != nil {
				return err
			}
			for _, c := range pod.Status.Conditions {
				if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
					return nil
				}
			}
			return fmt.Errorf("%s: %+v", pod.Status.Phase, pod.Status.ContainerStatuses)
		})
	}
}

// runService creates a pod that runs command in the image of the node, and a Service for it.
func runService(t *testing.T, on *harness.Cluster, name, ip string, port int32, command string) *corev1.Pod {
	t.Helper()
	object := metav1.ObjectMeta{Name: name, Namespace: metav1.NamespaceDefault, Labels: map[string]string{"app": name}}
	on.Create(t, &corev1.Service{ObjectMeta: object, Spec: corev1.ServiceSpec{
		ClusterIP: inFamily(t, on, ip), Selector: object.Labels, Ports: []corev1.ServicePort{{Port: port}},
	}})
	pod := &corev1.Pod{ObjectMeta: object, Spec: corev1.PodSpec{
		Containers: []corev1.Container{{
			Name: name, Image: "registry.example.org/lab/node:1", Command: []string{"bash", "-c", command},
			// Without a request, a server starves on a busy machine. The reporter then pauses for minutes.
			Resources:    corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: quantity.MustParse("250m")}},
			VolumeMounts: []corev1.VolumeMount{{Name: "services", MountPath: "/etc/lab"}, {Name: "data", MountPath: "/data"}},
			ReadinessProbe: &corev1.Probe{PeriodSeconds: 1,
				TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(port)}},
		}},
		Volumes: []corev1.Volume{
			{Name: "services", Secret: &corev1.SecretVolumeSource{SecretName: "services"}},
			{Name: "data", EmptyDir: &corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory}},
		},
	}}
	on.Create(t, pod)
	return pod
}
