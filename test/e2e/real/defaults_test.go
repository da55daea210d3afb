// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"net/http"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func (f *fixture) isSafeByDefault(t *testing.T) {
	f.deploy(t)
	t.Run("a planted token is refused", f.refusesAPlantedToken)
	t.Run("a Cinder that is created again has its volumes", f.findsItsVolumesAgain)
}

// plantTokens stores the data of a real token under three other names, with the code of keystonemiddleware.
const plantTokens = `
import json, logging, os, sys, urllib.request
from keystonemiddleware.auth_token import _cache

headers = {"X-Auth-Token": sys.argv[1], "X-Subject-Token": sys.argv[1]}
data = json.load(urllib.request.urlopen(urllib.request.Request("http://keystone.openstack.svc:5000/v3/auth/tokens", headers=headers)))
log, options = logging.getLogger(), {"cache_time": 300, "use_advanced_pool": False, "memcached_servers": ["memcached.openstack.svc:11211"]}
for token, cache in {
    "plain": _cache.TokenCache(log, **options),
    "guessed": _cache.SecureTokenCache(log, "ENCRYPT", "guessed", **options),
    "signed": _cache.SecureTokenCache(log, "ENCRYPT", os.environ["OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY"], **options),
}.items():
    cache.initialize({})
    cache.set(token, data)
`

// The entry with the key of the API shows that the test can plant a token, and that the API uses the cache.
func (f *fixture) refusesAPlantedToken(t *testing.T) {
	f.exec(t, "deployment/cinder", "python3", "-c", plantTokens, f.keystone.Token())
	for token, refused := range map[string]bool{"plain": true, "guessed": true, "signed": false} {
		caller := &gophercloud.ServiceClient{ProviderClient: &gophercloud.ProviderClient{TokenID: token}, Endpoint: f.api.Endpoint}
		_, err := volumes.List(caller, nil).AllPages(t.Context())
		asExpected := err == nil
		if refused {
			asExpected = gophercloud.ResponseCodeIs(err, http.StatusUnauthorized)
		}
		if !asExpected {
			t.Errorf("the token %s gets the error %v", token, err)
		}
	}
}

func (f *fixture) findsItsVolumesAgain(t *testing.T) {
	kept := map[volume]string{}
	for _, backend := range []string{"nfs-a", "rbd-a"} {
		v := f.createVolume(t, backend)
		f.fill(t, v)
		kept[v] = f.checksum(t, v)
	}
	f.keepsItsDatabase(t)
	f.cinder = &v1alpha1.Cinder{ObjectMeta: named("cinder")}
	f.deploy(t)
	for old, want := range kept {
		// Cinder itself reads the old volume for its clone.
		clone := f.cloneOf(t, old)
		f.waitStatus(t, "available", old.resource)
		f.expectChecksum(t, clone, want)
		f.delete(t, clone.resource)
		f.delete(t, old.resource)
	}
}
