# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

##@ Long runs and benchmarks

# With CINDER_SOAK, tests try more cases, and compare durations and memory.
SOAK_TEST = KUBEBUILDER_ASSETS="$$($(LAB) assets)" CINDER_SOAK=1 $(E2E_ENV) $(GOTEST) -count=1 -v -p 1 -timeout $(SOAK_TIMEOUT)
SOAKS := soak-operator-kills soak-target-kills soak-clusters soak-updates

.PHONY: soak $(SOAKS)
soak: ## All of soak-*. For a quiet machine.
	@for target in $(SOAKS); do $(MAKE) "$${target}"; done
soak-operator-kills: lab-assets e2e-operator ## The operator is killed before and after each write of a lifecycle.
	@$(SOAK_TEST) -run WhenKilledAtAnyWrite/on_a_target $(TESTFLAGS) ./test/e2e/faults
soak-target-kills: lab-assets e2e-operator ## The API server of the target is killed at each write of a lifecycle.
	@$(SOAK_TEST) -run TargetIsKilledAtAnyWrite $(TESTFLAGS) ./test/e2e/faults
soak-clusters: lab-assets e2e-operator ## Larger fleets with slow and broken targets, with limits on durations and memory.
	@$(SOAK_TEST) $(SKIP_OTHER_SUITES) $(TESTFLAGS) ./clusters/... ./test/e2e/clusters
soak-updates: lab-assets e2e-operator ## The update from each release, 500 random rollouts, and a second build of the image.
	@$(SOAK_TEST) $(TESTFLAGS) ./test/e2e/image
	@$(SOAK_TEST) -run 'RandomDays|UpdatesFromTheRelease' $(TESTFLAGS) ./controllers/rollout ./controllers/cinder ./test/e2e/lifecycle
$(SOAKS): RACE_OPERATOR := 1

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
	  CINDER_BENCH_RESULTS=$(OUTPUT)/bench/fleet.json $(PLAIN_GOTEST) ./test/bench -v -run '^$$' -bench Fleet -benchtime 1x -timeout 6h
	@echo "The figures and the heap profiles are in $(OUTPUT)/bench."

# Needs more than the tests do: see hack/dashboard-pictures.sh.
.PHONY: dashboard-pictures
dashboard-pictures: ## Draw the dashboards for the documentation, with the data of a fleet in trouble (8 minutes).
	@rm -rf $(OUTPUT)/pictures && mkdir -p $(OUTPUT)/pictures
	DASHBOARD_DATA=$(OUTPUT)/pictures $(MAKE) suite PACKAGES=./test/e2e/faults TESTFLAGS='-count=1 -run TestEveryPanelOfTheDashboardsHasData'
	hack/dashboard-pictures.sh $(OUTPUT)/pictures docs/pictures
