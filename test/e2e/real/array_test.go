// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"
)

// array is a mock of the management API of a Dell PowerStore, because no real array can run here. It
// answers only what the driver asks to start, and to create, extend and delete a volume.
type array struct {
	certificate tls.Certificate
	// ca is the certificate in PEM format.
	ca     string
	server *httptest.Server

	mu       sync.Mutex
	password string
	// sizes has the bytes of each volume by its name, which is also its ID.
	sizes map[string]int64
}

// selfSigned returns a certificate for frontHost, also in PEM format.
func selfSigned(t *testing.T, name string) (tls.Certificate, string) {
	t.Helper()
	key, certificate := filepath.Join(t.TempDir(), "key"), filepath.Join(t.TempDir(), "certificate")
	command(t, "openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN="+name,
		"-addext", "subjectAltName=IP:"+frontHost, "-keyout", key, "-out", certificate)
	pair, pairErr := tls.LoadX509KeyPair(certificate, key)
	text, textErr := os.ReadFile(certificate)
	if err := errors.Join(pairErr, textErr); err != nil {
		t.Fatal(err)
	}
	return pair, string(text)
}

func newArray(t *testing.T, password string) *array {
	t.Helper()
	a := &array{password: password, sizes: map[string]int64{}}
	a.certificate, a.ca = selfSigned(t, "array")
	a.start(t)
	t.Cleanup(func() { a.server.Close() })
	return a
}

// start listens on port 443, because the driver has no option for the port.
func (a *array) start(t *testing.T) {
	t.Helper()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", net.JoinHostPort(frontHost, "443"))
	if err != nil {
		t.Fatal(err)
	}
	a.server = &httptest.Server{
		Listener: listener, TLS: &tls.Config{Certificates: []tls.Certificate{a.certificate}},
		// The probe closes its connections without a handshake.
		Config: &http.Server{ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0), Handler: a},
	}
	a.server.StartTLS()
}

func (a *array) setPassword(password string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.password = password
}

func (a *array) size(v volume) int64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.sizes["volume-"+v.id]
}

func (a *array) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var body struct {
		Name string
		Size int64
	}
	_ = json.NewDecoder(r.Body).Decode(&body) // most requests have none
	a.mu.Lock()
	defer a.mu.Unlock()
	if user, password, _ := r.BasicAuth(); user != "array-user" || password != a.password {
		http.Error(w, `{"messages": []}`, http.StatusUnauthorized)
		return
	}
	routes := http.NewServeMux()
	answer := func(pattern string, text func(id string) string) {
		routes.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, text(r.PathValue("id"))) })
	}
	answer("GET /api/rest/chap_config/0", func(string) string { return `{"mode": "Disabled"}` })
	answer("POST /api/rest/metrics/generate", func(string) string { return `[{"physical_total": 1099511627776, "physical_used": 0}]` })
	answer("POST /api/rest/volume", func(string) string {
		a.sizes[body.Name] = body.Size
		return `{"id": "` + body.Name + `"}`
	})
	answer("PATCH /api/rest/volume/{id}", func(id string) string {
		a.sizes[id] = body.Size
		return ""
	})
	answer("DELETE /api/rest/volume/{id}", func(id string) string {
		delete(a.sizes, id)
		return ""
	})
	answer("GET /api/rest/host_volume_mapping", func(string) string { return "[]" })
	routes.ServeHTTP(w, r)
}
