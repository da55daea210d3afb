# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Needs Go, make, git and python3, and gcc for the race detector. Development tools and
# the lab's Kubernetes components are built from pinned Go modules, once per version,
# into the user's cache folder; everything else lands in _output.

SHELL := /usr/bin/env bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

OUTPUT := $(CURDIR)/_output
BIN := $(OUTPUT)/bin
LAB := $(BIN)/lab

# The lab that lab-up, lab-down, run and demo work on.
LAB_DIR ?= $(OUTPUT)/lab
TARGETS ?= 2

CALLER_GOFLAGS := $(GOFLAGS)
$(foreach name,GOFLAGS GOWORK CGO_ENABLED,$(eval export $(name) := $(shell source hack/go-env.sh && echo "$$$(name)")))
GOFLAGS := $(strip $(GOFLAGS) $(filter-out $(GOFLAGS),$(CALLER_GOFLAGS)))

# What the built programs call themselves; without it they name their commit.
VERSION ?=

##@ General

.PHONY: help
help: ## Show this list.
	@awk 'BEGIN { FS = ":.*## " } \
	  /^##@ / { printf "\n%s\n", substr($$0, 5) } \
	  /^[a-z0-9-]+:.*## / { printf "  %-22s %s\n", $$1, $$2 }' $(firstword $(MAKEFILE_LIST))

.PHONY: clean
clean: lab-down ## Take the lab down and remove _output (the caches outside the clone stay).
	rm -rf $(OUTPUT)

##@ Development

.PHONY: build
build: ## Build the operator and everything else in cmd into _output/bin.
	@mkdir -p $(BIN)
	go build -buildvcs=auto $(if $(VERSION),-ldflags '-X main.version=$(VERSION)') -o $(BIN)/ ./cmd/...

.PHONY: generate
generate: ## Write everything that is generated: deep copies, CRDs, roles, webhooks.
	hack/generate.sh

.PHONY: fmt
fmt: ## Format every Go file.
	git ls-files -z --cached --others --exclude-standard -- '*.go' | xargs -0 -r gofmt -w

.PHONY: run
run: lab ## Run the operator against the lab of lab-up, outside any cluster (ARGS adds flags).
	hack/run.sh $(ARGS)

.PHONY: demo
demo: lab ## Hub, two targets, a Ready Cinder on each; stays until interrupted (DEMO_ONCE=1: shows and ends).
	hack/demo.sh

##@ Release

.PHONY: image
image: ## Pack the operator's image into _output/image without a container engine (IMAGE, VERSION, GOARCH).
	@$(if $(VERSION),VERSION="$(VERSION)") hack/image.sh

.PHONY: release
release: ## Write the images, the charts, the manifest and the plugin into _output/release (VERSION, REGISTRY, URL).
	@hack/pack-release.sh "$(VERSION)"

.PHONY: krew
krew: ## Pack the kubectl plugin for krew into _output/krew (VERSION=v1.2.3, and URL: where the archives will be).
	@hack/krew.sh "$(VERSION)" "$(URL)"

##@ Checks

VERIFY := scripts headers words checks generate compatibility charts dashboards krew licences vulnerabilities tidy lint
.PHONY: verify $(VERIFY:%=verify-%)
verify: $(VERIFY:%=verify-%) ## Every check that needs no cluster; each part also runs alone, see below.

verify-scripts: ## New shell scripts pass shellcheck, new Python files ruff and mypy, and workflows actionlint.
	@hack/verify/scripts.sh
verify-headers: ## Source files open with the licence lines.
	@hack/verify/headers.sh
verify-words: ## No line matches hack/verify/forbidden-words.txt.
	@hack/verify/words.sh
verify-checks: ## The three checks above refuse invalid files.
	@for name in shellcheck ruff mypy; do hack/conda-tool.sh "$${name}" >/dev/null || [[ $$? == 77 ]]; done
	@$(GOTEST) -count=1 ./hack/verify
verify-compatibility: ## What the releases of hack/releases.txt offered is still there.
	@hack/verify/compatibility.sh
verify-generate: ## Generated files are up to date (made anew in a copy and compared).
	@hack/verify/generate.sh
verify-charts: ## helm lint finds nothing in the charts, and their unit tests pass.
	@hack/verify/charts.sh
verify-dashboards: ## Dashboards ask for metrics and labels that the operator exports.
	@hack/verify/dashboards.sh
verify-krew: ## krew accepts the manifest of the kubectl plugin, and installs it.
	@hack/verify/krew.sh
verify-licences: ## Everything that is shipped has a licence that allows it.
	@hack/verify/licences.sh
verify-vulnerabilities: ## govulncheck finds nothing in the programs that are shipped.
	@hack/verify/vulnerabilities.sh
verify-tidy: ## go.mod and go.sum of every module are tidy.
	@hack/verify/tidy.sh
verify-lint: ## golangci-lint passes, with gofmt, go vet and kube-api-linter.
	@hack/verify/lint.sh

# Other names of these targets.
.PHONY: lint verify-gofmt verify-vet verify-file-length verify-no-fake-client verify-imports
lint verify-gofmt verify-vet verify-file-length verify-no-fake-client: verify-lint
verify-imports:
	@$(GOTEST) -count=1 ./test/arch

.PHONY: tools
tools: ## Build the development tools now rather than at first use.
	@for name in $(E2E_TOOLS) controller-gen crd-ref-docs dashboards golangci-lint helm-docs helm-unittest krew validate-krew-manifest vulnerabilities; do \
	  hack/tool.sh "$${name}"; done

##@ Tests

# RACE=1 runs all packages with the race detector, except those whose product code starts no goroutine.
RACE ?=
# RACE_OPERATOR=1 builds the operator of the end-to-end tests with the race detector too.
RACE_OPERATOR ?=
# How long the tests of one package may take, how many packages are tested at once, and more flags:
#   make suite PACKAGES=./clusters/... TESTFLAGS='-run TestConnect -v'
TEST_TIMEOUT ?= 40m
SOAK_TIMEOUT ?= 6h
TEST_PARALLEL ?= 3
TESTFLAGS ?=
PACKAGES ?=

# Each package is in one tier. A package that is not named here is in that of make test.
# The longest packages are first, so that none of them is left to run alone.
E2E_PACKAGES := ./test/e2e/clusters ./test/e2e/lifecycle ./test/e2e/faults ./test/e2e/api ./test/e2e/rollouts ./test/e2e/admission \
  ./internal/plugin ./test/e2e/tilt ./internal/plugin/cli ./test/e2e/... ./test/testutil/... ./test/image ./config/prometheus
TEST_PACKAGES = $(call without,./controllers/cinder ./clusters ./...,$(E2E_PACKAGES) ./hack/verify)
WITHOUT_GOROUTINES := ./api/catalog ./api/v1alpha1 ./config/... ./hack/... ./internal/render/... \
  ./test/arch ./test/demo ./test/e2e/... ./test/testutil/... ./test/fuzz ./test/image

# $(call without,A,B): the packages of A that are not in B.
without = $(filter-out $(shell go list -e $2),$(shell go list -e $1))

# make verify runs go vet, and nobody debugs these binaries: linking them takes half as
# long without the debugger's tables.
GOTEST := go test -vet=off -ldflags=-w
# A program under the race detector waits a second before it exits. The suites end
# hundreds of programs.
export GORACE ?= atexit_sleep_ms=50

# What the end-to-end suites run, built once for all of them.
E2E_TOOLS := helm chainsaw kubeconform prometheus promtool image licences
E2E_OPERATOR := $(BIN)/e2e/cinder-operator
E2E_ENV = CINDER_E2E_LAB="$(LAB)" CINDER_E2E_OPERATOR="$(E2E_OPERATOR)"

# $(call run-tests,PACKAGES,FLAGS)
run-tests = KUBEBUILDER_ASSETS="$$($(LAB) assets)" $(E2E_ENV) RACE="$(RACE)" WITHOUT_RACE="$(WITHOUT_GOROUTINES)" \
  hack/test.sh "$1" -p $(TEST_PARALLEL) -timeout $(TEST_TIMEOUT) $2 $(TESTFLAGS)

.PHONY: test
test: lab-assets $(if $(PACKAGES),e2e-operator) ## Pure tests, the controllers and the corpora on real API servers, and the demo. For every change.
	@$(call run-tests,$(or $(PACKAGES),$(TEST_PACKAGES)))

.PHONY: test-e2e
test-e2e: ## The operator, its charts, the plugin, the docs and Tilt on labs, the lab itself, a small real Cinder and a small fleet.
	@$(MAKE) -j2 real-images e2e-tools
	@$(MAKE) -j2 e2e-suites test-lab
	@$(MAKE) test-pods
	@$(MAKE) test-real
	@$(MAKE) bench-fleet FLEET=3:2 REST=10s # it fails if a restart writes; nobody checks its figures here

.PHONY: e2e-tools e2e-operator e2e-suites
e2e-tools:
	@for name in $(E2E_TOOLS); do hack/tool.sh "$${name}" >/dev/null; done
	@command -v tilt >/dev/null || hack/conda-tool.sh tilt >/dev/null || { [[ $$? == 77 ]] && echo "the tests with Tilt are left out"; }
e2e-operator:
	@$(if $(RACE_OPERATOR),CGO_ENABLED=1 go build -race,go build) -ldflags=-w -o $(E2E_OPERATOR) ./cmd/cinder-operator
e2e-suites: lab-assets e2e-operator
	@$(call run-tests,$(call without,$(E2E_PACKAGES),./test/e2e/real),-count=1)

.PHONY: suite
suite: lab-assets e2e-operator ## The tests of some packages of any tier (PACKAGES, TESTFLAGS).
	@$(call run-tests,$(or $(PACKAGES),./...))

# With CINDER_SOAK, tests try more cases, and compare durations and memory.
SOAK_TEST = KUBEBUILDER_ASSETS="$$($(LAB) assets)" CINDER_SOAK=1 $(E2E_ENV) $(GOTEST) -count=1 -v -p 1 -timeout $(SOAK_TIMEOUT)
SOAKS := soak-random-kills soak-operator-kills soak-target-kills soak-clusters soak-updates

.PHONY: soak $(SOAKS)
soak: ## The next five targets. For a quiet machine.
	@for target in $(SOAKS); do $(MAKE) "$${target}"; done
soak-random-kills: lab-assets e2e-operator ## 50 lifecycles in which the operator is killed at random writes.
	@$(SOAK_TEST) -run KilledAtRandomWrites $(TESTFLAGS) ./test/e2e/faults
soak-operator-kills: lab-assets e2e-operator ## The operator is killed before and after each write of a lifecycle.
	@$(SOAK_TEST) -run WhenKilledAtAnyWrite $(TESTFLAGS) ./test/e2e/faults
soak-target-kills: lab-assets e2e-operator ## The same with the API server of the target.
	@$(SOAK_TEST) -run TargetIsKilledAtAnyWrite $(TESTFLAGS) ./test/e2e/faults
soak-clusters: lab-assets e2e-operator ## Larger fleets with slow and broken targets, with limits on durations and memory.
	@$(SOAK_TEST) $(TESTFLAGS) ./clusters/... ./test/e2e/clusters
soak-updates: lab-assets e2e-operator ## The update from each release, 500 random rollouts, and a second build of the image.
	@$(SOAK_TEST) $(TESTFLAGS) ./test/image
	@$(SOAK_TEST) -run 'RandomDays|UpdatesFromTheRelease' $(TESTFLAGS) ./controllers/rollout ./test/e2e/lifecycle
# The 50 lifecycles would take too long with the race detector.
$(filter-out soak-random-kills,$(SOAKS)): RACE_OPERATOR := 1

# How long each fuzz target runs.
FUZZTIME ?= 60s
.PHONY: fuzz
fuzz: lab-assets ## Every fuzz target for FUZZTIME each (their corpora are part of test); FUZZ picks targets by a part of the name.
	@export KUBEBUILDER_ASSETS="$$($(LAB) assets)" FUZZTIME="$(FUZZTIME)"; hack/fuzz.sh $(FUZZ)

# Ratios of two programs in one run, because absolute times depend on the machine.
.PHONY: bench
bench: lab-assets ## Compare the operator with that of another commit, BASE (BENCH picks benchmarks; the figures go to _output/bench).
	@CINDER_E2E_LAB="$(LAB)" hack/bench.sh "$(BASE)" $(OUTPUT)/bench/results.json

# The sizes through which the fleet grows, each as TARGETS:CINDERS, and the time at rest for each size.
# PROVIDER= leaves out the comparison with multicluster-runtime's kubeconfig provider.
FLEET ?= 0:0 100:0 100:100 100:1000
REST ?= 2m
PROVIDER ?= 1
.PHONY: bench-fleet
bench-fleet: lab-assets e2e-operator ## Memory, CPU, requests and the cost of a restart for fleets of the sizes in FLEET. For a quiet machine.
	@mkdir -p $(OUTPUT)/bench
	@$(if $(PROVIDER),go build -ldflags=-w -o $(BIN)/provider ./test/bench/provider)
	@$(E2E_ENV) CINDER_BENCH_FLEET="$(FLEET)" CINDER_BENCH_REST="$(REST)" CINDER_BENCH_PROVIDER="$(if $(PROVIDER),$(BIN)/provider)" \
	  CINDER_BENCH_RESULTS=$(OUTPUT)/bench/fleet.json $(GOTEST) ./test/bench -v -run '^$$' -bench Fleet -benchtime 1x -timeout 6h
	@echo "The figures and the heap profiles are in $(OUTPUT)/bench."

# images.sh ends with 77 on a machine that cannot run real nodes, and says why.
SMALL_IMAGES := test/e2e/real/images.sh node servers 2026.1 || [[ $$? == 77 ]]
REAL_ENV = $(E2E_ENV) NO_PROXY="198.18.0.0/15,$${NO_PROXY:-}"

.PHONY: real-images
real-images:
	@{ $(SMALL_IMAGES); test/e2e/real/images.sh pytest || [[ $$? == 77 ]]; } >/dev/null

.PHONY: test-pods
test-pods: ## pytest for the code in the pods, in an image of Cinder (as root on Debian; RELEASES picks the images, TESTFLAGS the tests).
	@pods/tests/run $(RELEASES) -- $(TESTFLAGS) || [[ $$? == 77 ]]

.PHONY: bench-pods
bench-pods: lab-assets ## The CPU, the start and the speed of a real Cinder beside those of BASE, by default 0.2.0 (as root on Debian). For a quiet machine.
	@images="$$(test/e2e/real/images.sh node servers 2026.1)"; CINDER_E2E_IMAGES="$${images}" $(REAL_ENV) \
	  hack/bench.sh "$(or $(BASE),aa39a5d3)" $(OUTPUT)/bench/pods.json -v -count=1 -run TestBenchmark ./test/e2e/real

.PHONY: test-real
test-real: lab-assets e2e-operator ## A Cinder whose processes are real, on a real node (as root on Debian; elsewhere it says that it is left out).
	@images="$$($(SMALL_IMAGES))"; [[ $$(wc -l <<<"$${images}") != 3 ]] || \
	  $(REAL_ENV) CINDER_E2E_IMAGES="$${images}" $(GOTEST) -count=1 -timeout $(TEST_TIMEOUT) -run TestSmallCinder $(TESTFLAGS) ./test/e2e/real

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

.PHONY: e2e-real e2e-model e2e-life e2e-drivers e2e-takeover
e2e-real: ## The next four targets, which run a real Cinder (as root on Debian).
	@$(MAKE) -j1 e2e-model e2e-life e2e-drivers e2e-takeover
e2e-model: lab-assets e2e-operator ## The corrections, and random operations against a model, also at once and during faults, on all releases.
	@pods/tests/run 2025.1 2026.1 2026.2
	@images="$$(test/e2e/real/images.sh node servers locks 2025.1 2026.1 2026.2)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestModel $(TESTFLAGS)
.PHONY: e2e-ipv6
e2e-ipv6: lab-assets e2e-operator ## Volumes and backups in an IPv6-only cluster, and its API with TLS.
	@images="$$(test/e2e/real/images.sh node servers locks 2026.1)"; \
	  CINDER_E2E_IMAGES="$${images}" $(FLEET_TEST) -run TestIPv6Only $(TESTFLAGS)
e2e-life: real-assets e2e-operator ## The life of a Cinder with Ceph, Keystone and managed servers: backups, rotations and an upgrade.
	@$(ALL_RELEASES_TEST) -run TestFleet $(TESTFLAGS)
e2e-drivers: real-assets e2e-operator ## Backends of type Driver, host access, and backups on S3 and Swift.
	@test/e2e/real/images.sh radosgw >/dev/null
	@$(ALL_RELEASES_TEST) -run 'TestDriver|TestObjectStorage|TestHostAccess' $(TESTFLAGS)
e2e-takeover: real-assets e2e-operator ## The takeover of another Cinder, and the oldest release.
	@$(ALL_RELEASES_TEST) -run 'TestTakeover|TestOldestRelease' $(TESTFLAGS)

.PHONY: e2e-real-faults e2e-outages e2e-node-loss
e2e-real-faults: ## e2e-outages, and then e2e-node-loss.
	@$(MAKE) e2e-outages
	@$(MAKE) e2e-node-loss
e2e-node-loss: lab-assets real-operator ## A client works through lost nodes, a rollout, a drain and an upgrade. Prints its waits for one and for two replicas.
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns locks >/dev/null
	@UNMANAGED=1 $(FLEET_TEST) -run TestNodeLoss $(TESTFLAGS)
e2e-outages: real-assets e2e-operator ## The same Cinder while its cluster, its operator, its servers or its storage fail.
	@CINDER_E2E_IMAGES="$$($(SMALL_IMAGES))" $(FLEET_TEST) -run TestFaults $(TESTFLAGS)

.PHONY: e2e-tempest
e2e-tempest: real-assets ## OpenStack's own tests of the volume API against the same Cinder, with Glance on Ceph.
	@test/e2e/real/images.sh glance tempest >/dev/null
	@$(FLEET_TEST) -run TestTempest $(TESTFLAGS)

.PHONY: e2e-storage-node
e2e-storage-node: lab-assets e2e-operator ## A small Cinder on a node with a real NFS server that fails, and with LVM over iSCSI (as root on Debian).
	@images="$$(test/e2e/real/images.sh node 2026.1 glance)"; node="$$(test/e2e/real/images.sh storage-node)"; \
	  CINDER_E2E_IMAGES="$${images}" CINDER_E2E_STORAGE_NODE="$${node}" $(FLEET_TEST) -run TestStorageNode $(TESTFLAGS)

NOVA_CHANGES := TestNova/^(encrypted_backups|rotation|restart|upgrade)
.PHONY: e2e-servers e2e-nova e2e-nova-volumes e2e-nova-changes nova-assets
e2e-servers: ## e2e-nova, and then e2e-storage-node.
	@$(MAKE) e2e-nova
	@$(MAKE) e2e-storage-node
e2e-nova: ## The next two targets.
	@$(MAKE) -j1 e2e-nova-volumes e2e-nova-changes
e2e-nova-volumes: nova-assets ## Servers of Nova use volumes on Ceph and NFS, also encrypted ones.
	@UNMANAGED=1 $(FLEET_TEST) -run TestNova -skip '$(NOVA_CHANGES)' $(TESTFLAGS)
e2e-nova-changes: nova-assets ## A server works through a new backup target, a rotation, a restart and an upgrade.
	@UNMANAGED=1 $(FLEET_TEST) -run '$(NOVA_CHANGES)' $(TESTFLAGS)
nova-assets: lab-assets real-operator
	@test/e2e/real/images.sh node servers 2026.1 2026.2 coredns glance tempest compute >/dev/null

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

.PHONY: e2e-kind
e2e-kind: ## Tilt with real kind clusters: a live update, each button, and make kind-up (with Docker, or as root on Debian).
	@CINDER_E2E_KIND=1 test/e2e/tilt/with-kind.sh $(GOTEST) -v -count=1 -timeout 90m -run TestRealKind $(TESTFLAGS) ./test/e2e/tilt

.PHONY: real-up
real-up: real-assets ## Bring up the environment of e2e-real in LAB_DIR; lab-down ends it.
	@LAB_DIR="$(abspath $(LAB_DIR))" test/e2e/real/up.sh

.PHONY: test-lab
test-lab: lab-assets ## The lab's own suites.
	@cd test/lab && $(if $(RACE),CGO_ENABLED=1 $(GOTEST) -race,$(GOTEST)) -timeout $(TEST_TIMEOUT) $(TESTFLAGS) ./...

# Needs more than the tests do: see hack/dashboard-pictures.sh.
.PHONY: dashboard-pictures
dashboard-pictures: ## Draw the dashboards for the documentation, with the data of a fleet in trouble (8 minutes).
	@rm -rf $(OUTPUT)/pictures && mkdir -p $(OUTPUT)/pictures
	DASHBOARD_DATA=$(OUTPUT)/pictures $(MAKE) suite PACKAGES=./test/e2e/faults TESTFLAGS='-count=1 -run TestEveryPanelOfTheDashboardsHasData'
	hack/dashboard-pictures.sh $(OUTPUT)/pictures docs/pictures

##@ Lab

.PHONY: lab
lab: ## Build the lab's command line, _output/bin/lab.
	@mkdir -p $(BIN)
	@cd test/lab && go build -ldflags "-w -X 'c5c3.io/cinder-operator/test/lab/internal/build.compiledIn=$${PWD}'" -o $(LAB) .

.PHONY: lab-assets
lab-assets: lab ## Build the Kubernetes components that the lab runs (once per version).
	@$(LAB) build

.PHONY: lab-up
lab-up: lab ## Bring up a hub and TARGETS target clusters with fake nodes in LAB_DIR.
	$(LAB) up --dir $(LAB_DIR) --targets $(TARGETS) --nodes fake

.PHONY: lab-down
lab-down: ## Take the lab in LAB_DIR down.
	@if [[ -x $(LAB) && -d $(LAB_DIR) ]]; then $(LAB) down --dir $(LAB_DIR); fi

##@ kind

.PHONY: kind-up
kind-up: ## A hub and KIND_TARGETS targets in kind, with this tree's operator (needs kind, kubectl, a container engine).
	hack/kind.sh up

.PHONY: kind-down
kind-down: ## Delete the clusters of kind-up.
	hack/kind.sh down
