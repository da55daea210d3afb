// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"k8s.io/client-go/rest"
)

const (
	discoveryTimeout = 5 * time.Second
	maxDocumentSize  = 1 << 20
	allowDiscovery   = "kubectl create clusterrolebinding issuer-discovery --clusterrole=system:service-account-issuer-discovery --group=system:unauthenticated"
)

var errNeedsCredential = errors.New("the server refuses anonymous requests")

// checkDiscovery only warns, because the target may have another network and other CAs than this machine.
func (r *register) checkDiscovery(ctx context.Context, t *trust) {
	switch err := t.discover(ctx); {
	case err == nil:
		r.progress.Done("This machine reads the hub's issuer and its keys without a credential")
	case errors.Is(err, errNeedsCredential):
		r.progress.Warn("The target needs the hub's keys: %v. Publish them on a web server, or run: %s", err, r.env.Command(allowDiscovery, ""))
	default:
		r.progress.Warn("This machine cannot read the hub's keys: %v. Check that the API servers of the target can", err)
	}
}

// discover reads the issuer and its keys as the API server of a target does: without a credential.
func (t *trust) discover(ctx context.Context) error {
	c, err := rest.HTTPClientFor(&rest.Config{Timeout: discoveryTimeout, CAData: t.ca})
	if err != nil {
		return err
	}
	var published issuer
	if err := getDocument(ctx, c, t.discoveryURL(), &published); err != nil {
		return err
	}
	if published.URL != t.URL {
		return fmt.Errorf("%s describes another issuer, %q", t.discoveryURL(), published.URL)
	}
	var set struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if err := getDocument(ctx, c, published.Keys, &set); err != nil {
		return err
	}
	if len(set.Keys) == 0 {
		return fmt.Errorf("%q has no key", published.Keys)
	}
	return nil
}

func getDocument(ctx context.Context, c *http.Client, address string, into any) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return err
	}
	response, err := c.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	switch response.StatusCode {
	case http.StatusOK:
		err = json.NewDecoder(io.LimitReader(response.Body, maxDocumentSize)).Decode(into)
	case http.StatusUnauthorized, http.StatusForbidden:
		err = errNeedsCredential
	default:
		err = fmt.Errorf("the server answers with status %d", response.StatusCode)
	}
	if err != nil {
		return fmt.Errorf("get %q: %w", address, err)
	}
	return nil
}
