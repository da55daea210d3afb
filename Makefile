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

DAILY := demo test suite generate fmt verify

.PHONY: help
help: ## Show this list.
	@printf 'Daily\n'
	@for name in $(DAILY); do printf '  %-22s %s\n' "$${name}" "$$(sed -n "s/^$${name}:.*## //p" Makefile)"; done
	@awk -v daily=' $(DAILY) ' 'BEGIN { FS = ":.*## " } \
	  /^##@ / { printf "\n%s\n", substr($$0, 5) } \
	  /^[a-z0-9-]+:.*## / && !index(daily, " " $$1 " ") { printf "  %-22s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: clean
clean: lab-down ## Take the lab down and remove _output (the caches outside the clone stay).
	rm -rf $(OUTPUT)

##@ Development

.PHONY: build
build: ## Build the operator and everything else in cmd into _output/bin.
	@mkdir -p $(BIN)
	go build -buildvcs=auto $(if $(VERSION),-ldflags '-X main.version=$(VERSION)') -o $(BIN)/ ./cmd/...

.PHONY: generate
generate: ## Write everything that is generated: deep copies, CRDs, roles, webhooks, charts, reference pages.
	hack/generate.sh

.PHONY: fmt
fmt: ## Format every Go file.
	git ls-files -z --cached --others --exclude-standard -- '*.go' | xargs -0 -r gofmt -w

.PHONY: run
run: lab ## Run the operator against the lab of lab-up, outside any cluster (ARGS adds flags).
	hack/run.sh $(ARGS)

.PHONY: demo
demo: lab ## Hub, two targets, a Ready Cinder on each; stays until interrupted (DEMO_ONCE=1: prints the result and exits).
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

VERIFY := scripts old-python headers words checks levels generate compatibility charts dashboards krew licences vulnerabilities tidy lint
.PHONY: verify $(VERIFY:%=verify-%)
verify: $(VERIFY:%=verify-%) ## Every check that needs no cluster; each part also runs alone, see below.

verify-scripts: ## New shell scripts pass shellcheck, new Python files ruff and mypy, and workflows actionlint.
	@hack/verify/scripts.sh
verify-old-python: ## The code for the pods works with Python 3.9.
	@hack/verify/old-python.sh
verify-headers: ## Source files open with the licence lines.
	@hack/verify/headers.sh
verify-words: ## No line matches hack/verify/forbidden-words.txt.
	@hack/verify/words.sh
verify-levels: ## Every test belongs to a level.
	@hack/levels.py check
verify-checks: ## Test verify-scripts, verify-headers and verify-words with invalid files, and the scripts that run the suites.
	@for name in shellcheck ruff mypy; do hack/conda-tool.sh "$${name}" >/dev/null || [[ $$? == 77 ]]; done
	@$(GOTEST) -count=1 ./hack/verify
verify-compatibility: ## What the newest release of hack/releases.txt offered is still there.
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

.PHONY: tools
tools: ## Build the development tools now rather than at first use.
	@for name in $(E2E_TOOLS) controller-gen crd-ref-docs dashboards golangci-lint helm-docs helm-unittest krew validate-krew-manifest vulnerabilities; do \
	  hack/tool.sh "$${name}"; done

##@ Tests

# RACE=1 runs the packages with goroutines under the race detector, but of PARTLY_RACE only RACE_TESTS, unless PACKAGES names them.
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

# make test-e2e has the packages below test/e2e, and make test has all others.
# The longest packages are first, so that none of them is left to run alone.
E2E_PACKAGES := $(addprefix ./test/e2e/,clusters lifecycle faults api plugin rollouts admission tilt ...)
TEST_PACKAGES = $(call without,./controllers/cinder ./clusters ./...,./test/e2e/... ./hack/verify)
# These tests need more than a lab, and have suites of their own.
SKIP_OTHER_SUITES = -skip '^Test(ClusterAPI|Flux|OldestKubernetes_.*|RealKind)$$'

WITHOUT_GOROUTINES := ./api/admission ./api/catalog ./api/v1alpha1 ./config/... ./hack/... ./internal/change ./internal/render/... ./test/...
# The race detector makes these packages several times as slow, and most of their tests use the same goroutines.
PARTLY_RACE := ./controllers/cinder ./controllers/rollout
RACE_TESTS := ^Test(Controller|Install_|Reporter_Shows|StateMetrics_|HealthCondition_|Upgrade_RunsItsFourPhases|Detach_RunsStageByStage|Change_WaitsFor)
WITHOUT_RACE = $(call without,$(WITHOUT_GOROUTINES) $(if $(PACKAGES),,$(PARTLY_RACE)),./test/testutil/...)

# $(call without,A,B): the packages of A that are not in B.
without = $(filter-out $(shell go list -e $2),$(shell go list -e $1))

# make verify runs go vet, and nobody debugs these binaries: linking them takes half as
# long without the debugger's tables.
PLAIN_GOTEST := go test -vet=off -ldflags=-w
GOTEST := $(CURDIR)/hack/timed.py $(PLAIN_GOTEST)
export TEST_SUITE = $@
export TEST_TIMES := $(OUTPUT)/times
# A program under the race detector waits a second before it exits. The suites end
# hundreds of programs.
export GORACE ?= atexit_sleep_ms=50

# What the end-to-end suites run, built once for all of them.
E2E_TOOLS := helm chainsaw kubeconform prometheus promtool image licences
E2E_OPERATOR := $(BIN)/e2e/cinder-operator
E2E_ENV = CINDER_E2E_LAB="$(LAB)" CINDER_E2E_OPERATOR="$(E2E_OPERATOR)"

# $(call run-tests,PACKAGES,FLAGS)
run-tests = KUBEBUILDER_ASSETS="$$($(LAB) assets)" $(E2E_ENV) RACE="$(RACE)" WITHOUT_RACE="$(if $(RACE),$(WITHOUT_RACE))" \
  hack/test.sh "$1" -p $(TEST_PARALLEL) -timeout $(TEST_TIMEOUT) $2 $(TESTFLAGS)

.PHONY: test
test: lab-assets $(if $(PACKAGES),e2e-operator) ## Pure tests, the controllers and the corpora on real API servers, and the demo. For every change.
	@$(call run-tests,$(or $(PACKAGES),$(TEST_PACKAGES)))
	@$(if $(RACE),$(if $(PACKAGES),,$(MAKE) race-tests PACKAGES="$(PARTLY_RACE)"))

.PHONY: race-tests
race-tests:
	@$(call run-tests,$(PACKAGES),-run '$(RACE_TESTS)')

.PHONY: test-e2e
test-e2e: ## The operator, its charts, the plugin, the docs and Tilt on labs, the lab itself, a small real Cinder and a small fleet.
	@$(MAKE) -j2 real-images e2e-tools
	@$(MAKE) -j2 e2e-suites test-lab
	@$(MAKE) test-pods
	@$(MAKE) test-real
	@$(MAKE) e2e-one-node
	@$(MAKE) e2e-small-fleet

.PHONY: e2e-tools e2e-operator e2e-suites
e2e-tools:
	@for name in $(E2E_TOOLS); do hack/tool.sh "$${name}" >/dev/null; done
	@command -v tilt >/dev/null || hack/conda-tool.sh tilt >/dev/null || { [[ $$? == 77 ]] && echo "the tests with Tilt are left out"; }
e2e-operator:
	@$(if $(RACE_OPERATOR),CGO_ENABLED=1 go build -race,go build) -ldflags=-w -o $(E2E_OPERATOR) ./cmd/cinder-operator
e2e-suites: lab-assets e2e-operator
	@$(call run-tests,$(call without,$(E2E_PACKAGES),./test/e2e/real),-count=1 $(SKIP_OTHER_SUITES))

.PHONY: suite
suite: lab-assets e2e-operator ## The tests of PACKAGES, also those below test/e2e (TESTFLAGS adds flags).
	@$(call run-tests,$(or $(PACKAGES),./...))

.PHONY: test-lab
test-lab: lab-assets ## The lab's own suites.
	@cd test/lab && $(if $(RACE),CGO_ENABLED=1 $(GOTEST) -race,$(GOTEST)) -timeout $(TEST_TIMEOUT) $(TESTFLAGS) ./...

##@ Lab (real API servers on this machine, with fake nodes)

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

include hack/make/soak.mk hack/make/real.mk hack/make/levels.mk
