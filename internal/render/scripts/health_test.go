// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/storage"
)

// pod simulates a container without a kubelet: a folder with the real configuration of the service,
// an export, and a broker and a database that only accept connections.
type pod struct {
	t                *testing.T
	dir              string
	export           string
	script           string
	command          []string
	env              []string
	broker, database *server

	service *exec.Cmd
	ended   chan struct{}
}

// kinds are the pods of newPod, by their command.
var kinds = map[string]scripts.Pod{
	"cinder-scheduler": {Component: v1alpha1.ComponentScheduler},
	"cinder-volume":    {Component: v1alpha1.ComponentVolume, Storage: storage.ProbeSharesFile},
	"cinder-backup":    {Component: v1alpha1.ComponentBackup, Storage: storage.ProbeExport},
}

// newPod renders the configuration of a volume or backup service. Its exports are below the test's
// folder.
func newPod(t *testing.T, binary string) *pod {
	t.Helper()
	dir := t.TempDir()
	p := &pod{t: t, dir: dir, script: filepath.Join(dir, "scripts", "health"), broker: listen(t), database: listen(t)}

	var (
		files                  map[string]string
		err                    error
		export, host, override string
	)
	if binary == "cinder-backup" {
		target := rendertest.NFSBackup("nfs-backup")
		files, err = conf.Backup(rendertest.Cinder(), target, nil)
		export, host = storage.ForBackup(target).Plan(nil).Pod.Exports[0].MountPath, render.BackupHost("cinder")
		override = "[DEFAULT]\nbackup_mount_point_base = " + dir + "/mnt\n"
	} else {
		backend := rendertest.NFSBackend("nfs-a")
		files, err = conf.Backend(rendertest.Cinder(), backend, nil)
		export, host = storage.ForBackend(backend).Plan(nil).Pod.Exports[0].MountPath, backend.ServiceHost()
		override = "[nfs-a]\nnfs_mount_point_base = " + dir + "/mnt\nnfs_shares_config = " + dir + "/etc/shares\n"
	}
	if err != nil {
		t.Fatal(err)
	}
	files["z-test.conf"] = override
	p.mkdir("etc")
	p.mkdir("tmp")
	p.mkdir("mnt")
	p.mkdir("scripts")
	p.write("etc", files)
	p.write("scripts", mounted(nil, kinds[binary]))
	p.export = "mnt/" + filepath.Base(export)

	p.command = []string{"testdata/bin/" + binary, "--config-dir", dir + "/etc"}
	p.env = append(os.Environ(),
		"TMPDIR="+dir+"/tmp",
		"PYTHONPATH="+dir+"/scripts:testdata/python",
		"PYTHONDONTWRITEBYTECODE=1",
		"CINDER_HEALTH_INTERVAL=0.25", "CINDER_HEALTH_PATIENCE=2",
		"CINDER_AMQP_PORT="+strconv.Itoa(p.broker.port),
		fmt.Sprintf("OS_DATABASE__CONNECTION=mysql+pymysql://cinder:s%%40cret@127.0.0.1:%d%s/tmp/database", p.database.port, dir),
		"PLAYED_HOST="+host,
	)
	return p
}

func (p *pod) write(folder string, files map[string]string) {
	p.t.Helper()
	for name, text := range files {
		file := filepath.Join(p.dir, folder, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			p.t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			p.t.Fatal(err)
		}
	}
}

func (p *pod) mkdir(name string) {
	p.t.Helper()
	if err := os.Mkdir(filepath.Join(p.dir, name), 0o755); err != nil {
		p.t.Fatal(err)
	}
}

// python returns the path of the interpreter. The python3 on the PATH may be a wrapper, such as that
// of pyenv, which takes longer than the script.
var python = sync.OnceValue(func() string {
	path, err := exec.Command("python3", "-c", "import sys; print(sys.executable, end='')").Output()
	if err != nil {
		return "python3"
	}
	return string(path)
})

// health returns the command that runs the script.
func (p *pod) health(arguments ...string) *exec.Cmd {
	command := append([]string{python(), p.script}, arguments...)
	if os.Getuid() == 0 {
		// Without these two capabilities, file permissions also apply to root.
		command = append([]string{"setpriv", "--bounding-set", "-dac_override,-dac_read_search"}, command...)
	}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env = p.env
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return cmd
}

// start runs the service as the start script does.
func (p *pod) start(env ...string) {
	p.t.Helper()
	p.env = append(p.env, env...)
	p.service = p.health(append([]string{"run"}, p.command...)...)
	// The log is a file, because the watcher runs longer than the service and would keep a pipe
	// open.
	log, err := os.Create(filepath.Join(p.dir, "log"))
	if err != nil {
		p.t.Fatal(err)
	}
	defer func() { _ = log.Close() }()
	p.service.Stdout, p.service.Stderr = log, log
	if err := p.service.Start(); err != nil {
		p.t.Fatal(err)
	}
	p.ended = make(chan struct{})
	go func() {
		defer close(p.ended)
		_ = p.service.Wait()
	}()
	p.t.Cleanup(func() {
		// When a container ends, all of its processes end.
		_ = syscall.Kill(-p.service.Process.Pid, syscall.SIGKILL)
		<-p.ended
		if p.t.Failed() {
			p.t.Logf("log of the container:\n%s", p.log())
		}
	})
}

// ends waits for the end of the service.
func (p *pod) ends() {
	p.t.Helper()
	select {
	case <-p.ended:
	case <-time.After(patience):
		p.t.Fatal("the service does not end")
	}
}

// patience is the timeout for a busy machine.
const patience = time.Minute

// eventually waits until the message of the readiness probe contains want. If want is empty, the
// probe must succeed.
func (p *pod) eventually(want string) {
	p.t.Helper()
	var message string
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		var err error
		if message, err = p.ready(); (err == nil) == (want == "") && strings.Contains(message, want) {
			return
		}
	}
	p.t.Fatalf("the probe says %q, want %q", message, want)
}

func (p *pod) ready() (string, error) {
	out, err := p.health("ready").CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

func (p *pod) log() string {
	text, err := os.ReadFile(filepath.Join(p.dir, "log"))
	if err != nil {
		p.t.Error(err)
	}
	return string(text)
}

// server accepts connections and keeps them open.
type server struct {
	port     int
	listener net.Listener

	mu    sync.Mutex
	conns []net.Conn
}

func listen(t *testing.T) *server {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	b := &server{listener: listener, port: listener.Addr().(*net.TCPAddr).Port}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			b.mu.Lock()
			b.conns = append(b.conns, conn)
			b.mu.Unlock()
		}
	}()
	t.Cleanup(func() {
		b.close()
		<-done
	})
	return b
}

func (b *server) connections() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.conns)
}

func (b *server) close() {
	_ = b.listener.Close()
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, conn := range b.conns {
		_ = conn.Close()
	}
}

func TestHealth_ReadyNamesWhatKeepsAServiceFromWorking(t *testing.T) {
	t.Parallel()
	for _, binary := range []string{"cinder-volume", "cinder-backup"} {
		t.Run(binary, func(t *testing.T) {
			t.Parallel()
			p := newPod(t, binary)

			p.start()
			p.eventually("No such file or directory")
			if log := p.log(); strings.Contains(log, "started") {
				t.Errorf("the service started before its storage answered:\n%s", log)
			}

			p.mkdir(p.export)
			p.eventually("")

			export := filepath.Join(p.dir, p.export)
			if err := os.Chmod(export, 0o555); err != nil {
				t.Fatal(err)
			}
			p.eventually("storage: NFS export ")
			p.eventually(": Permission denied")
			if err := os.Chmod(export, 0o755); err != nil {
				t.Fatal(err)
			}
			p.eventually("")

			p.database.close()
			p.eventually("database: the service has no connection to port " + strconv.Itoa(p.database.port))
			p.broker.close()
			p.eventually("message broker: the service has no connection to port " + strconv.Itoa(p.broker.port))
			select {
			case <-p.ended:
				t.Error("the container restarts although its storage answers")
			default:
			}
		})
	}
}

// A scheduler that started at the same time may have missed the first report of a service. The first
// report of a backup service says that it does not work yet.
func TestHealth_AServiceIsAskedForItsCapabilitiesBeforeItIsReady(t *testing.T) {
	t.Parallel()
	for binary, queue := range map[string]string{"cinder-volume": "cinder-volume.cinder@nfs-a", "cinder-backup": "cinder-backup.cinder-backup"} {
		p := newPod(t, binary)
		p.mkdir(p.export)
		p.start()
		p.eventually("")
		p.expectCapabilityRequests(queue, 1)
	}
}

func (p *pod) expectCapabilityRequests(queue string, count int) {
	p.t.Helper()
	sent, err := os.ReadFile(filepath.Join(p.dir, "tmp", "messages"))
	if want := strings.Repeat(queue+" publish_service_capabilities {} --config-dir "+p.dir+"/etc\n", count); err != nil || string(sent) != want {
		p.t.Errorf("the messages are %q (%v), want %q", sent, err, want)
	}
}

func TestHealth_AVolumeServiceThatCannotBeAskedForItsCapabilitiesIsReady(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	p.start("BROKEN_MESSAGING=1")
	p.eventually("")
	if log := p.log(); !strings.Contains(log, "scheduler: it may refuse new volumes") {
		t.Errorf("the log does not say that the message failed:\n%s", log)
	}
}

func TestHealth_NamesAFullExportAndStillStartsTheService(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	full := filepath.Join(p.dir, p.export, ".health-cinder@nfs-a")
	if err := os.Symlink("/dev/full", full); err != nil {
		t.Fatal(err)
	}
	p.start()
	p.eventually(":/volumes: No space left on device")
	for deadline := time.Now().Add(time.Minute); !strings.Contains(p.log(), "started"); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the service does not start:\n%s", p.log())
		}
	}
	if err := os.Remove(full); err != nil {
		t.Fatal(err)
	}
	p.eventually("")
}

func TestHealth_NamesTheExportOfADriverThatHangs(t *testing.T) {
	t.Parallel()
	p := newDriverPod(t, listen(t).port)
	p.mkdir(p.export)
	hung := filepath.Join(p.dir, p.export, ".health-cinder@nfs-a")
	if err := syscall.Mkfifo(hung, 0o666); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(hung, 0o666); err != nil {
		t.Fatal(err)
	}
	p.start("CINDER_HEALTH_DEADLINE=5")
	p.eventually("backend nfs-a: NFS export nfs-server.openstack.svc.cluster.local:/volumes does not answer")
}

func TestHealth_AHungMountHoldsOneProcess(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	// The FIFO has no reader, so a process that opens it for writing hangs.
	hung := filepath.Join(p.dir, p.export, ".health-cinder@nfs-a")
	if err := syscall.Mkfifo(hung, 0o666); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(hung, 0o666); err != nil {
		t.Fatal(err)
	}
	p.start("CINDER_HEALTH_DEADLINE=10")
	p.eventually("does not answer")
	for range 20 {
		if tests := processes(t, "test-folder\x00"+hung); tests > 1 {
			t.Fatalf("%d processes test one mount that hangs", tests)
		}
		time.Sleep(50 * time.Millisecond)
	}
	if err := os.Remove(hung); err != nil {
		t.Fatal(err)
	}
	p.eventually("")
}

// processes returns the number of processes whose command line contains the text.
func processes(t *testing.T, text string) int {
	t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for _, file := range files {
		if line, err := os.ReadFile(file); err == nil && bytes.Contains(line, []byte(text)) {
			count++
		}
	}
	return count
}

func TestHealth_ADriverThatGaveUpRestartsTheContainer(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	p.start("BROKEN_DRIVER=1")
	p.eventually("storage driver: it has not started yet")
	p.ends()
	if log := p.log(); !strings.Contains(log, "the driver did not start, and NFS export") {
		t.Errorf("the log does not say why the container ends:\n%s", log)
	}
}

func TestHealth_AServiceThatLosesItsStorageBeforeItsDriverStartsWaitsAnew(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	p.start("BROKEN_DRIVER=1", "CINDER_HEALTH_INTERVAL=2")
	p.eventually("storage driver: it has not started yet")
	// The folder may contain the file of a running probe, so it cannot be removed.
	if err := os.Rename(filepath.Join(p.dir, p.export), filepath.Join(p.dir, "lost")); err != nil {
		t.Fatal(err)
	}
	p.ends()
}

func TestHealth_AWaitForTheStorageRestartsNothing(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	if err := os.Chmod(filepath.Join(p.dir, p.export), 0o555); err != nil {
		t.Fatal(err)
	}
	p.start("BROKEN_DRIVER=1")
	p.eventually("Permission denied")
	select {
	case <-p.ended:
		t.Error("the container restarts although its storage is still away")
	case <-time.After(5 * time.Second):
	}
}

func TestHealth_AContainerThatWaitsForItsStorageStopsAtOnce(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.start()
	p.eventually("No such file or directory")
	if err := p.service.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	p.ends()
}

func TestHealth_AServiceWhoseStorageCannotBeTestedRunsButIsNotReady(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ folder, file, text, want string }{
		"an unknown driver":           {"etc", "zz.conf", "[nfs-a]\nvolume_driver = vendor.Driver\n", "no probe is known for the driver vendor.Driver"},
		"an unknown test":             {"scripts", "probes.json", `{"cinder.volume.drivers.nfs.NfsDriver": {"test": "new"}}`, "no probe is known"},
		"an unreadable configuration": {"etc", render.KeyVolumeConf, "", "its configuration cannot be read"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPod(t, "cinder-volume")
			p.mkdir(p.export)
			p.write(c.folder, map[string]string{c.file: c.text})
			p.start("BROKEN_DRIVER=1")
			err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, patience, true, func(context.Context) (bool, error) {
				return p.broker.connections() > 0 && p.database.connections() > 0, nil
			})
			if err != nil {
				t.Fatalf("the service does not start: %v", err)
			}
			if message, err := p.ready(); err == nil || !strings.Contains(message, c.want) {
				t.Errorf("the probe says %q (%v), want %q", message, err, c.want)
			}
		})
	}
}

func TestHealth_WithoutATestOfTheStorageTheDriverDecides(t *testing.T) {
	t.Parallel()
	for broken, want := range map[string]string{"": "", "BROKEN_DRIVER=1": "storage driver: it has not started yet"} {
		p := newPod(t, "cinder-volume")
		p.write("scripts", map[string]string{"probes.json": `{"cinder.volume.drivers.nfs.NfsDriver": {"test": "` + string(storage.ProbeNone) + `"}}`})
		p.start(strings.Fields(broken)...)
		p.eventually(want)
	}
}

func TestHealth_ASchedulerNeedsTheBrokerAndTheDatabaseAlone(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.eventually("message broker: ")
	for _, server := range []*server{p.broker, p.database} {
		conn, err := net.Dial("tcp", server.listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = conn.Close() }()
	}
	p.eventually("")
}

// The kubelet records few failed probes of a pod, so one outage must not use them all.
func TestHealth_TheProbeWaitsForAChangeWhenThePodIsUnready(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	// startProbe starts a probe. The function that it returns waits for the result.
	startProbe := func(limit time.Duration) func() (message string, waited bool) {
		var out bytes.Buffer
		began, cmd := time.Now(), p.health("probe", "2", fmt.Sprint(limit.Seconds()))
		cmd.Stdout, cmd.Stderr = &out, &out
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		return func() (string, bool) {
			_ = cmd.Wait() // the probe fails, because the pod is unready
			return out.String(), time.Since(began) >= limit
		}
	}
	for i, limit := range []time.Duration{patience, patience, 3 * time.Second} {
		if message, waited := startProbe(limit)(); !strings.HasPrefix(message, "message broker: ") || waited != (i == 2) {
			t.Errorf("probe %d says %q, and has waited: %t", i+1, message, waited)
		}
	}
	result := startProbe(patience)
	p.start()
	if message, waited := result(); !strings.HasPrefix(message, "storage: ") || waited {
		t.Errorf("after a change the probe says %q, and has waited: %t", message, waited)
	}
}

func TestHealth_AServiceBecomesReadyAfterAQueryHangs(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	p.mkdir("tmp/database-hangs-once")
	p.start("CINDER_HEALTH_DEADLINE=10")
	p.eventually("")
	// The query that hangs removes this folder.
	if _, err := os.Stat(filepath.Join(p.dir, "tmp/database-hangs-once")); err == nil {
		t.Error("no query has hung, so this test shows nothing")
	}
}
