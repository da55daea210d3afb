# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

##@ With a real Cinder, real Flux or real kind (docs/contributing/real-cinder.md)

# images.sh ends with 77 on a machine that cannot run real nodes, and says why.
SMALL_IMAGES := test/e2e/real/images.sh node servers 2026.1 glance
REAL_ENV = $(E2E_ENV) NO_PROXY="198.18.0.0/15,$${NO_PROXY:-}"

.PHONY: real-images
real-images:
	@$(SMALL_IMAGES) pytest >/dev/null || [[ $$? == 77 ]]

.PHONY: test-pods
test-pods: ## pytest for the code in the pods, in an image of Cinder (as root on Debian; RELEASES picks the images, TESTFLAGS the tests).
	@pods/tests/run $(RELEASES) -- $(TESTFLAGS) || hack/left-out.sh $$?

.PHONY: wrapped-functions
wrapped-functions: ## Write pods/wrapped: the functions that the corrections wrap in each release (as root on Debian; RELEASES picks some).
	@UPDATE_GOLDEN=1 pods/tests/run $(or $(RELEASES),$$(awk '/^[0-9]/ { print $$1 }' images/cinder/releases.txt)) -- \
	  --numprocesses=0 tests/corrections/test_wrapped.py

.PHONY: bench-pods
bench-pods: lab-assets e2e-operator ## A region of 500, 5,000 and 50,000 volumes, beside a Cinder with its own defaults (as root on Debian). For a quiet machine.
	@images="$$($(SMALL_IMAGES))"; \
	  $(REAL_ENV) CINDER_E2E_IMAGES="$${images}" CINDER_E2E_BENCH=1 $(GOTEST) -v -count=1 -timeout $(SOAK_TIMEOUT) -run TestBenchmark $(TESTFLAGS) ./test/e2e/real

ONE_NODE_TEST = images="$$($(SMALL_IMAGES))" || exec hack/left-out.sh $$?; \
  $(REAL_ENV) CINDER_E2E_IMAGES="$${images}" $(GOTEST) ./test/e2e/real -count=1 -timeout $(TEST_TIMEOUT)

.PHONY: test-real e2e-one-node
test-real: lab-assets e2e-operator ## A Cinder whose processes are real, on a real node (as root on Debian; elsewhere it says that it is left out).
	@$(ONE_NODE_TEST) -run '^TestSmallCinder_' $(TESTFLAGS)
e2e-one-node: lab-assets e2e-operator ## The longer tests in the environment of test-real.
	@go build -ldflags=-w -o $(BIN)/ ./cmd/kubectl-cinder
	@$(ONE_NODE_TEST) -run '^TestOneNode' $(TESTFLAGS)

# Debian's packages install on one core, so the Go programs are built beside them.
.PHONY: real-assets real-packages real-programs real-operator
real-assets:
	@test/e2e/real/images.sh
	@$(MAKE) -j2 real-packages real-programs real-operator
real-packages:
	@test/e2e/real/images.sh node servers 2026.1 2026.2 >/dev/null
real-programs real-operator: export GOGC = 400
real-programs: lab
	@$(LAB) assets >/dev/null
	@test/e2e/real/images.sh coredns mariadb-operator rabbitmq-operator external-secrets >/dev/null
real-operator: lab
	@hack/tool.sh helm >/dev/null
	@echo "building the image of the operator and the kubectl plugin"
	@VERSION=real OUTPUT=$(OUTPUT)/real hack/image.sh >/dev/null
	@go build -ldflags=-w -o $(BIN)/ ./cmd/kubectl-cinder

# No -race: it takes minutes to build, and would not check the operator, which runs from its image.
FLEET_TEST = $(REAL_ENV) CINDER_E2E_FLEET=1 $(GOTEST) ./test/e2e/real -v -count=1 -timeout 240m

ALL_RELEASES_TEST = images="$$(test/e2e/real/images.sh node servers 2025.1 2026.1 2026.2)"; CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST)

.PHONY: e2e-real e2e-model e2e-life e2e-shared-fleet e2e-variants
e2e-real: ## e2e-model, e2e-life, e2e-shared-fleet and e2e-variants (as root on Debian).
	@$(MAKE) -j1 e2e-model e2e-life e2e-shared-fleet e2e-variants
e2e-model: lab-assets e2e-operator ## The corrections, and random operations compared with a model: one by one, concurrent and during faults, on all releases.
	@pods/tests/run 2025.1 2026.1 2026.2
	@images="$$(test/e2e/real/images.sh node servers locks 2025.1 2026.1 2026.2)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestModel $(TESTFLAGS)

# $(call model-test,RELEASE,FIRST,LAST) runs the setups and faults of these seeds with new requests. They repeat after 20 seeds.
model-test = images="$$(test/e2e/real/images.sh node servers locks 2025.1 2026.1 2026.2)"; \
  offset=$$((CINDER_SEED % 1000 * 20)); export CINDER_MODEL_{STEPS,FAULTS,COMPARE}="$$((offset + $2))-$$((offset + $3))"; \
  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestModel/$1 $(TESTFLAGS)
.PHONY: e2e-model-current e2e-model-others
e2e-model-current: lab-assets e2e-operator ## The model on 2026.1, with new seeds.
	@$(call model-test,2026.1,1,20)
e2e-model-others: lab-assets e2e-operator ## The corrections and the model on the other releases, with new seeds.
	@pods/tests/run 2025.1 2026.2
	@$(call model-test,2025.1,1,5)
	@$(call model-test,2026.2,11,15)

.PHONY: e2e-backup-chains
e2e-backup-chains: RELEASE = 2026.1
e2e-backup-chains: lab-assets e2e-operator ## Random backups on Ceph, NFS and S3 that overlap with other steps, break off or are deleted (RELEASE picks the Cinder).
	@images="$$(test/e2e/real/images.sh node servers radosgw $(RELEASE))"; \
	  CINDER_E2E_IMAGES="$${images}" CINDER_MODEL_RELEASE=$(RELEASE) $(FLEET_TEST) -run TestBackupChains $(TESTFLAGS)

.PHONY: e2e-backup-zones
e2e-backup-zones: lab-assets e2e-operator ## Two zones with a Ceph each: from one backup target to two, and back.
	@images="$$(test/e2e/real/images.sh node servers 2026.1)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestBackupZones $(TESTFLAGS)

.PHONY: e2e-restore-proof
e2e-restore-proof: lab-assets e2e-operator ## The operator's test of a backup target passes on Ceph, S3 and NFS, and fails with a damaged backup.
	@images="$$(test/e2e/real/images.sh node servers radosgw 2026.1)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestRestoreProof $(TESTFLAGS)

.PHONY: e2e-ipv6
e2e-ipv6: lab-assets e2e-operator ## Volumes and backups in an IPv6-only cluster, and its API with TLS.
	@images="$$(test/e2e/real/images.sh node servers locks 2026.1)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestIPv6Only $(TESTFLAGS)
e2e-life: real-assets e2e-operator ## The life of a Cinder with Ceph, Keystone and managed servers: backups, rotations and an upgrade.
	@$(ALL_RELEASES_TEST) -run TestFleet $(TESTFLAGS)
e2e-shared-fleet: real-assets ## A takeover, backends of type Driver, backups on S3 and Swift, and Tempest.
	@test/e2e/real/images.sh 2025.1 radosgw glance tempest >/dev/null
	@$(FLEET_TEST) -run 'TestSharedFleet|TestTempestVerdict' $(TESTFLAGS)
e2e-variants: lab-assets e2e-operator ## Host access, the oldest release, an image with a virtual environment and the samples for drivers, without a fleet.
	@$(ALL_RELEASES_TEST) -run 'TestHostAccess|TestOldestRelease|TestDriverSamples' $(TESTFLAGS)
	@images="$$(test/e2e/real/images.sh node servers venv no-uwsgi)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestVirtualEnvironment $(TESTFLAGS)

.PHONY: e2e-real-faults e2e-outages e2e-node-loss
e2e-real-faults: ## e2e-outages, and then e2e-node-loss.
	@$(MAKE) e2e-outages
	@$(MAKE) e2e-node-loss
e2e-node-loss: lab-assets real-operator ## A client keeps working during lost nodes, a rollout, a drain and an upgrade. Prints its waits for one and for two replicas.
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns locks >/dev/null
	@UNMANAGED=1 $(FLEET_TEST) -run TestNodeLoss $(TESTFLAGS)
e2e-outages: real-assets e2e-operator ## The Cinder of e2e-life while its cluster, its operator, its servers or its storage fail.
	@images="$$($(SMALL_IMAGES))"; CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestFaults $(TESTFLAGS)

.PHONY: e2e-clustered
e2e-clustered: lab-assets real-operator ## Three brokers and three members of Galera fail while a client works, and the NetworkPolicy allows each connection.
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns >/dev/null
	@UNMANAGED=1 $(FLEET_TEST) -run TestClusteredServers $(TESTFLAGS)

.PHONY: e2e-way-back
e2e-way-back: lab-assets real-operator ## A backup before an upgrade, the return to the earlier release, a lost database, and the audit.
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns >/dev/null
	@UNMANAGED=1 $(FLEET_TEST) -run TestWayBack $(TESTFLAGS)

.PHONY: e2e-lost-cluster
e2e-lost-cluster: real-assets ## A restore into a stopped Cinder that has lost its children and its managed database, and a move to another namespace.
	@$(FLEET_TEST) -run TestLostCluster $(TESTFLAGS)

.PHONY: e2e-region
e2e-region: lab-assets e2e-operator ## A backend with 50,000 volumes, bursts of 50 requests, a full scratch space and a kill for memory.
	@$(ONE_NODE_TEST) -v -timeout 120m -run '^TestRegion$$' $(TESTFLAGS)

.PHONY: e2e-storage-node
e2e-storage-node: lab-assets e2e-operator ## A small Cinder on a node with a real NFS server that fails, and with LVM over iSCSI (as root on Debian).
	@images="$$(test/e2e/real/images.sh node 2026.1 glance)"; node="$$(test/e2e/real/images.sh storage-node)"; \
	  CINDER_E2E_IMAGES="$${images}" CINDER_E2E_STORAGE_NODE="$${node}" $(FLEET_TEST) -run TestStorageNode $(TESTFLAGS)

.PHONY: e2e-servers e2e-nova
e2e-servers: ## e2e-nova, and then e2e-storage-node.
	@$(MAKE) e2e-nova
	@$(MAKE) e2e-storage-node
e2e-nova: lab-assets real-operator ## Servers of Nova use volumes on Ceph and NFS, also encrypted ones, and during a rotation, a restart and an upgrade.
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns glance tempest compute >/dev/null
	@UNMANAGED=1 $(FLEET_TEST) -run TestNova $(TESTFLAGS)

.PHONY: e2e-setup
e2e-setup: lab-assets real-operator ## Volume types, the catalog, notifications and the audit log from a manifest, with TLS everywhere behind Traefik.
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns glance >/dev/null
	@traefik="$$(command -v traefik || hack/conda-tool.sh traefik)"; TRAEFIK="$${traefik}" UNMANAGED=1 $(FLEET_TEST) -run TestSetup $(TESTFLAGS)

.PHONY: e2e-quick-start
e2e-quick-start: lab-assets e2e-operator ## The commands of docs/quick-start.md on real nodes, up to a volume (as root on Debian).
	@images="$$(test/e2e/real/images.sh node 2026.1 client)"; \
	  $(REAL_ENV) CINDER_E2E_QUICK_START="$${images}" $(GOTEST) -v -count=1 -timeout 60m -run TestQuickStart $(TESTFLAGS) ./test/e2e/real

.PHONY: e2e-release
e2e-release: CURRENT = $(shell awk '$$1 == "appVersion:" { print $$2 }' charts/cinder-operator/Chart.yaml)
e2e-release: lab-assets e2e-operator ## Install from the folder of make release alone, up to a volume, and push it to a local registry (as root on Debian).
	@$(MAKE) release VERSION=$(CURRENT) REGISTRY=
	@images="$$(test/e2e/real/images.sh node 2026.1 client)"; crane="$$(command -v crane || hack/conda-tool.sh crane)"; \
	  PATH="$${PATH}:$${crane%/*}" CINDER_E2E_QUICK_START="$${images}" CINDER_E2E_RELEASE=$(OUTPUT)/release/$(CURRENT) $(FLEET_TEST) -run '^TestRelease$$' $(TESTFLAGS)

.PHONY: e2e-flux
e2e-flux: lab-assets e2e-operator build ## Flux's controllers run the GitOps sample: install, waves, a pause and a prune (as root on Debian).
	@images="$$(test/e2e/real/images.sh source-controller kustomize-controller)"; \
	  CINDER_E2E_FLUX="$${images}" $(E2E_ENV) $(GOTEST) -v -count=1 -timeout $(TEST_TIMEOUT) -run '^TestFlux$$' $(TESTFLAGS) ./test/e2e/lifecycle

.PHONY: e2e-cluster-api
e2e-cluster-api: lab-assets e2e-operator ## Cluster API's core controller with stand-ins as providers: two regions, a new cluster, a rotated kubeconfig, a pause and a deletion.
	@program="$$(hack/tool.sh cluster-api)"; \
	  CINDER_E2E_CLUSTER_API="$${program}" $(E2E_ENV) $(GOTEST) -v -count=1 -timeout $(TEST_TIMEOUT) -run '^TestClusterAPI$$' $(TESTFLAGS) ./test/e2e/clusters

.PHONY: e2e-kind
e2e-kind: ## Tilt with real kind clusters: a live update, each button, and make kind-up (with Docker, or as root on Debian).
	@CINDER_E2E_KIND=1 test/e2e/tilt/with-kind.sh $(PLAIN_GOTEST) -v -count=1 -timeout 90m -run TestRealKind $(TESTFLAGS) ./test/e2e/tilt

.PHONY: real-up
real-up: real-assets ## Bring up the environment of e2e-real in LAB_DIR; lab-down ends it.
	@LAB_DIR="$(abspath $(LAB_DIR))" test/e2e/real/up.sh
