# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Needs Go, make, git, gcc and python3, nothing else. Development tools and the lab's
# Kubernetes components are built from pinned Go modules, once per version,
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

# How long the suite of one package may take, how many packages are tested at once, and what is
# tested, in this order: the longest ones first, so that none of them is left to run alone.
#   make suite PACKAGES=./clusters/... TESTFLAGS='-run TestConnect -v'
TEST_TIMEOUT ?= 30m
SOAK_TIMEOUT ?= 6h
TEST_PARALLEL ?= 2
PACKAGES ?= ./test/e2e/clusters ./test/e2e/lifecycle ./controllers/cinder ./test/e2e/api ./clusters ./test/e2e/faults ./test/e2e/admission ./...
TESTFLAGS ?=
# verify has vetted everything, and nobody debugs these binaries: linking them
# takes half as long without the debugger's tables.
GOTEST := go test -race -vet=off -ldflags=-w

# A program under the race detector rests a whole second before it exits, so that
# goroutines beside the one that ends it may still be caught. The suites end some
# hundred of them.
export GORACE ?= atexit_sleep_ms=50

# Without its folder in what it compiles, a clone finds in the build cache what
# another one compiled.
export GOFLAGS += -trimpath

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
	go build $(if $(VERSION),-ldflags '-X main.version=$(VERSION)') -o $(BIN)/ ./cmd/...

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

.PHONY: krew
krew: ## Pack the kubectl plugin for krew into _output/krew (VERSION=v1.2.3, and URL: where the archives will be).
	@hack/krew.sh "$(VERSION)" "$(URL)"

##@ Checks

VERIFY := gofmt scripts headers words file-length no-fake-client imports generate charts dashboards krew licences vulnerabilities tidy vet lint
.PHONY: verify $(VERIFY:%=verify-%)
verify: $(VERIFY:%=verify-%) ## Every check that needs no cluster; each part also runs alone, see below.

verify-gofmt: ## Go files are formatted.
	@hack/verify/gofmt.sh
verify-scripts: ## Shell scripts parse and are executable.
	@hack/verify/scripts.sh
verify-headers: ## Source files open with the licence lines.
	@hack/verify/headers.sh
verify-words: ## No line matches hack/verify/forbidden-words.txt.
	@hack/verify/words.sh
verify-file-length: ## No hand-written Go file is over 800 lines.
	@hack/verify/file-length.sh
verify-no-fake-client: ## No fake API client is imported.
	@hack/verify/no-fake-client.sh
verify-imports: ## Packages import along the room table, and the checks themselves work (test/arch).
	@go test -count=1 ./test/arch/...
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
verify-vet: ## go vet passes.
	@hack/verify/vet.sh
verify-lint: ## golangci-lint with kube-api-linter passes.
	@hack/verify/lint.sh

.PHONY: lint
lint: verify-lint ## The same as verify-lint.

.PHONY: tools
tools: ## Build the development tools now rather than at first use.
	@hack/tool.sh controller-gen
	@hack/tool.sh golangci-lint
	@hack/tool.sh chainsaw
	@hack/tool.sh prometheus
	@hack/tool.sh promtool
	@hack/tool.sh helm
	@hack/tool.sh helm-docs
	@hack/tool.sh helm-unittest
	@hack/tool.sh kubeconform
	@hack/tool.sh krew
	@hack/tool.sh validate-krew-manifest
	@hack/tool.sh licences
	@hack/tool.sh vulnerabilities

##@ Tests

.PHONY: test
test: ## verify, then every suite of every module under the race detector.
	@$(MAKE) -j2 verify real-images
	@$(MAKE) -j2 suite test-lab
	@$(MAKE) test-real

# What the end-to-end suites run, built once for all of them.
E2E_OPERATOR := $(BIN)/race/cinder-operator
E2E_ENV = CINDER_E2E_LAB="$(LAB)" CINDER_E2E_OPERATOR="$(E2E_OPERATOR)"

.PHONY: e2e-operator
e2e-operator:
	@echo "building the operator with the race detector (minutes with an empty build cache)"
	@go build -race -ldflags=-w -o $(E2E_OPERATOR) ./cmd/cinder-operator

.PHONY: suite
suite: lab-assets e2e-operator ## The operator's unit, integration and end-to-end suites (PACKAGES, TESTFLAGS).
	@export KUBEBUILDER_ASSETS="$$($(LAB) assets)" CHAINSAW="$$(hack/tool.sh chainsaw)" \
	    HELM="$$(hack/tool.sh helm)" KUBECONFORM="$$(hack/tool.sh kubeconform)" \
	    PROMETHEUS="$$(hack/tool.sh prometheus)" PROMTOOL="$$(hack/tool.sh promtool)" $(E2E_ENV); \
	  $(GOTEST) -p $(TEST_PARALLEL) -timeout $(TEST_TIMEOUT) $(TESTFLAGS) $(PACKAGES)

# The tests that soak runs with more cases than suite. Parts of their names are enough.
SOAK_KILLS := KilledAtAnyWrite
SOAK_ISOLATION := BesideBlackHoles|HoldsAtMostOneWorker|LeavesWorkersToOthers|SilentAPIsDelay|UnreadRegistrations

# The 50 lifecycles must take less than 8 minutes, so they run without the race
# detector. suite runs the same test with it.
.PHONY: soak
soak: lab-assets e2e-operator build ## 50 lifecycles with kills at random writes (below 8 minutes), then kills at every write, and the isolation tests with a larger fleet: 40 minutes on two quiet cores.
	@export KUBEBUILDER_ASSETS="$$($(LAB) assets)" CINDER_SOAK=1 $(E2E_ENV); \
	  CINDER_E2E_OPERATOR="$(BIN)/cinder-operator" go test -count=1 -v -timeout $(SOAK_TIMEOUT) -run KilledAtRandomWrites $(TESTFLAGS) ./test/e2e/faults; \
	  $(GOTEST) -count=1 -v -p 1 -timeout $(SOAK_TIMEOUT) -run '$(SOAK_KILLS)|$(SOAK_ISOLATION)' $(TESTFLAGS) ./test/e2e/faults ./test/e2e/clusters

# How long each fuzz target runs.
FUZZTIME ?= 60s
.PHONY: fuzz
fuzz: lab-assets ## Every fuzz target for FUZZTIME each (their corpora are part of suite); FUZZ picks targets by a part of the name.
	@export KUBEBUILDER_ASSETS="$$($(LAB) assets)" FUZZTIME="$(FUZZTIME)"; hack/fuzz.sh $(FUZZ)

# Ratios of two programs in one run, because absolute times depend on the machine.
.PHONY: bench
bench: lab-assets ## Compare the operator with that of another commit, BASE (BENCH picks benchmarks; the figures go to _output/bench).
	@CINDER_E2E_LAB="$(LAB)" hack/bench.sh "$(BASE)" $(OUTPUT)/bench/results.json

# images.sh ends with 77 on a machine that cannot run real nodes, and says why.
SMALL_IMAGES := test/e2e/real/images.sh node 2026.1 || [[ $$? == 77 ]]
REAL_ENV = $(E2E_ENV) NO_PROXY="198.18.0.0/15,$${NO_PROXY:-}"

.PHONY: real-images
real-images:
	@{ $(SMALL_IMAGES); } >/dev/null

.PHONY: test-real
test-real: lab-assets e2e-operator ## A Cinder whose processes are real, on a real node (as root on Debian; elsewhere it says that it is left out).
	@images="$$($(SMALL_IMAGES))"; [[ $$(wc -l <<<"$${images}") != 2 ]] || \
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
	@CGO_ENABLED=0 go build -ldflags=-w -o $(BIN)/ ./cmd/kubectl-cinder

# No -race: it takes minutes to build, and would not check the operator, which runs from its image.
FLEET_TEST = $(REAL_ENV) CINDER_E2E_FLEET=1 CGO_ENABLED=0 go test -vet=off -ldflags=-w ./test/e2e/real -v -count=1 -timeout 90m

.PHONY: e2e-real
e2e-real: real-assets ## Real Cinder with Ceph, Keystone and managed servers: backups, rotations, a drain, upgrades (as root on Debian).
	@$(FLEET_TEST) -run TestFleet $(TESTFLAGS)

.PHONY: e2e-real-faults
e2e-real-faults: real-assets ## The same Cinder while its cluster, its operator, its servers or its storage fail.
	@$(FLEET_TEST) -run TestFaults $(TESTFLAGS)

.PHONY: real-up
real-up: real-assets ## Bring up the environment of e2e-real in LAB_DIR; lab-down ends it.
	@LAB_DIR="$(abspath $(LAB_DIR))" test/e2e/real/up.sh

.PHONY: test-lab
test-lab: lab-assets ## The lab's own suites.
	@cd test/lab && $(GOTEST) -timeout $(TEST_TIMEOUT) $(TESTFLAGS) ./...

# Needs more than the tests do: see hack/dashboard-pictures.sh.
.PHONY: dashboard-pictures
dashboard-pictures: ## Draw the dashboards for the documentation, with the data of a fleet in trouble (8 minutes).
	@rm -rf $(OUTPUT)/pictures && mkdir -p $(OUTPUT)/pictures
	DASHBOARD_DATA=$(OUTPUT)/pictures $(MAKE) suite PACKAGES=./test/e2e/faults TESTFLAGS='-count=1 -run TestEveryPanelOfTheDashboardsHasData'
	hack/dashboard-pictures.sh $(OUTPUT)/pictures docs/how-to/pictures

##@ Lab

.PHONY: lab
lab: ## Build the lab's command line, _output/bin/lab.
	@mkdir -p $(BIN)
	@# The lab has the build flags and the dependency versions of the operator's image, so Go reuses compiled packages.
	@cd test/lab && CGO_ENABLED=0 go build -ldflags "-w -X 'c5c3.io/cinder-operator/test/lab/internal/build.compiledIn=$${PWD}'" -o $(LAB) .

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
