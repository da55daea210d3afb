# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# One configuration for every module that is linted (see hack/verify/lint.sh).
# Nothing runs unless it is named here with what it is for.
version: "2"

run:
  timeout: 15m
  # A lint that reads half of a module finds half of what is unused.
  tests: true
  # go.mod is never written by a check.
  modules-download-mode: readonly
  # Two runs at once wait for each other instead of failing.
  allow-parallel-runners: false
  allow-serial-runners: true

linters:
  default: none
  enable:
    # --- wrong programs
    - govet # the compiler's own doubts: copied locks, lost cancels, bad printf verbs
    - staticcheck # API misuse and dead branches that vet does not look for
    - errcheck # an error nobody reads is a write nobody knows failed
    - ineffassign # a value that is never read usually meant another variable
    - unused # code that nothing calls is not tested by anything
    - errorlint # %w wraps errors everywhere here: == and type switches on them lie
    - bodyclose # an unread response body keeps a target's connection
    - noctx # a call without a context has no deadline, and a dead cluster would hold it
    - durationcheck # time.Second * time.Second
    - copyloopvar # copies that Go no longer needs hide the ones it does
    - makezero # append to a slice made with a length leaves zeros in front
    - nilerr # returning nil beside an error that was just found
    - unparam # a parameter that always has one value is a promise nobody keeps
    - gosec # of its rules the few named below

    # --- imports
    - depguard # what may not be imported at all; the table of rooms is in test/arch

    # --- one way of writing things
    - misspell # comments and messages are read by users
    - revive # of its rules the few named below: documentation of what is exported
    - gocritic # of its checks the few named below
    - usestdlibvars # http.MethodGet rather than "GET"
    - nolintlint # every exception names its linter and its reason

    # --- the API types
    - kubeapilinter # Kubernetes' API conventions, for api/ only

  settings:
    errcheck:
      exclude-functions:
        # Neither a closed response nor a closed reader can be acted upon.
        - (io.Closer).Close
        - (io.ReadCloser).Close
        - (net.Conn).Close
        - (net.Listener).Close
        - (*os.File).Close
        # A temporary file that stays is no reason to fail what was done with it.
        - os.Remove
        - os.RemoveAll
        - golang.org/x/sys/unix.Close
        # What is said to a terminal that is gone is lost either way.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln

    govet:
      disable:
        # A struct's order follows its reader, not its padding.
        - fieldalignment
        # err shadowed in an inner scope is how Go is written.
        - shadow
      enable-all: true

    staticcheck:
      checks:
        - all
        # Package comments stand in doc.go; exported names are revive's.
        - -ST1000
        - -ST1020
        - -ST1021
        - -ST1022
        # Suggestions of another way to write the same.
        - -QF*
        # Messages name kinds as they are written: Secret, Deployment.
        - -ST1005

    gosec:
      includes:
        - G101 # credentials in the source
        - G104 # errors of crypto and file calls that are dropped
        - G107 # a URL from a variable handed to http.Get
        - G112 # a server without a header timeout can be held open
        - G114 # http.ListenAndServe has no timeouts at all
        - G123 # a certificate check that resumed TLS sessions pass by
        - G201 # SQL built by formatting
        - G302 # files opened for everybody
        - G304 # a file whose name comes from outside
        - G402 # TLS verification switched off
        - G403 # RSA keys too short
        - G501 # md5: only where Cinder itself names a path by it
        - G505 # sha1
      config:
        G101:
          # Secret names and keys are not secrets; a password in an assignment is.
          pattern: (?i)passwd|password|bearer
          ignore_entropy: false

    revive:
      rules:
        - name: exported # what is public says what it is
          arguments: [checkPrivateReceivers, disableStutteringCheck]
        - name: package-comments # one doc.go per package
        - name: context-as-argument # the context comes first, behind a test's t
          arguments:
            - allow-types-before: "*testing.T,testing.TB"
        - name: error-return # the error comes last
        - name: error-strings # errors are wrapped: no capital, no full stop
        - name: errorf
        - name: blank-imports # an import for its effect says which
        - name: dot-imports
          arguments:
            - allowed-packages: [github.com/onsi/gomega]
        - name: receiver-naming
        - name: time-naming # a Duration named ...Seconds is multiplied twice
        - name: range-val-address
        - name: waitgroup-by-value
        - name: atomic
        - name: datarace
        - name: file-length-limit # a file holds one concern
          arguments: [{max: 800}]

    gocritic:
      disable-all: true
      enabled-checks:
        - appendAssign # the result lands in another slice than the one grown
        - badCond # conditions that are always true or false
        - deferInLoop # what a loop defers waits for the function to end
        - dupArg
        - dupBranchBody
        - dupCase
        - dupSubExpr
        - evalOrder # a return that depends on the order its values are evaluated in
        - exitAfterDefer # os.Exit skips what was deferred
        - nilValReturn
        - sloppyReassign
        - sortSlice
        - truncateCmp
        - weakCond

    nolintlint:
      require-explanation: true
      require-specific: true
      allow-unused: false

    misspell:
      # The API's words decide (behaviour is written behavior there): only
      # outright mistakes are reported, either English is fine.
      mode: restricted

    depguard:
      rules:
        no-fake-clients:
          files: [$all]
          deny:
            - pkg: sigs.k8s.io/controller-runtime/pkg/client/fake
              desc: server-side apply, defaulting and conflicts are only true against a real API server
            - pkg: k8s.io/client-go/kubernetes/fake
              desc: test against the lab or envtest
            - pkg: k8s.io/client-go/dynamic/fake
              desc: test against the lab or envtest
            - pkg: k8s.io/client-go/metadata/fake
              desc: test against the lab or envtest
            - pkg: github.com/pkg/errors
              desc: use errors and fmt.Errorf with %w
            - pkg: io/ioutil
              desc: deprecated; use io and os
            - pkg: math/rand$
              desc: use math/rand/v2 for jitter, crypto/rand for keys
        modules-of-their-own:
          files: ["!**/test/lab/**", "!**/hack/tools/**"]
          deny:
            - pkg: k8s.io/kubernetes
              desc: Kubernetes' components are run by test/lab and linked nowhere
            - pkg: go.etcd.io/etcd/server
              desc: etcd is run by test/lab and linked nowhere
            - pkg: c5c3.io/cinder-operator/test/lab
              desc: the lab is a module of its own; tests reach it through its command line
        no-test-packages-in-products:
          # A package that ends in test is support for tests, as httptest is.
          files: ["!$test", "!**/test/**", "!**/*test/*.go"]
          deny:
            - pkg: testing$
              desc: a product that links testing carries its flags
            - pkg: github.com/onsi/gomega
              desc: for tests
            - pkg: go.uber.org/goleak
              desc: for tests
            - pkg: sigs.k8s.io/controller-runtime/pkg/envtest
              desc: for tests

    custom:
      kubeapilinter:
        type: module
        description: Kubernetes' API conventions
        settings:
          linters:
            # Chosen one by one: the specification binds every JSON name, and
            # with it maps, booleans, optional values that are not pointers
            # where zero is no answer, and status.upgradePhase. What is left
            # out (conditions' patch tags, defaults' marker spelling, nobools,
            # nomaps, nophase, optionalfields, requiredfields, maxlength,
            # minlength) would only ask to break those names.
            disable: ["*"]
            enable:
              - commentstart # a field's comment starts with its JSON name: it is what kubectl explain shows
              - conditions # status.conditions is a list map by type
              - conflictingmarkers # required and optional at once
              - duplicatemarkers # the second of two equal markers is somebody's slip
              - integers # int32 or int64, never int: the schema has no int
              - jsontags # every field has one, in camel case
              - nofloats # floats do not survive a round trip
              - nonullable # null is not an absent field
              - notimestamp # ...Time, as everywhere in Kubernetes
              - optionalorrequired # every field says which it is
              - ssatags # every list says how server-side apply merges it
              - statusoptional # a status that is required cannot be created
              - statussubresource # every kind with a status has the subresource
              - uniquemarkers # two different values of a marker that takes one
          lintersConfig:
            conditions:
              isFirstField: Ignore
              useProtobuf: Forbid
              usePatchStrategy: Forbid
            conflictingmarkers:
              conflicts:
                - name: optional_vs_required
                  sets:
                    - [optional, "kubebuilder:validation:Optional"]
                    - [required, "kubebuilder:validation:Required"]
                  description: a field is one or the other
            jsontags:
              # projectID, userID and targetCPUUtilization are bound as they stand.
              jsonTagRegex: "^[a-z][a-z0-9]*(?:[A-Z][a-z0-9]*)*$"

  exclusions:
    generated: strict
    warn-unused: false
    rules:
      # Only the files whose structs are serialized: resolved settings beside them
      # are plain Go.
      - path-except: ^api/v1alpha1/(.*_types|references)\.go$
        linters: [kubeapilinter]
      # Tests and the lab name their own files, read them back, write logs for
      # whoever looks, and hold passwords that guard nothing.
      - path: _test\.go$|test/[^/]+\.go$|^test/
        linters: [gosec]
        text: "G101|G104|G302|G304|G402"
      # A suite's helper need not vary every parameter yet, a failed clean-up of a
      # test shows in the next one, a poll answers an error with "not yet", and a
      # test that hangs is ended by the test binary's own deadline.
      - path: _test\.go$
        linters: [unparam, errcheck, nilerr, noctx]
      - path: _test\.go$
        linters: [gocritic]
        text: deferInLoop
      # The processes of suites and of the lab are ended by their owner, in order
      # and with patience; a context would kill them outright.
      - path: ^test/
        linters: [noctx]
        text: exec\.Command must not be called
      # Listening resolves nothing and waits for nobody.
      - linters: [noctx]
        text: net\.Listen must not be called
      # Cinder names the mount point of an NFS export by its md5.
      - path: ^internal/storage/nfs\.go$
        linters: [gosec]
        text: "G401|G501"
      # The programs read the files that their flags name.
      - path: ^(cmd|hack/tools)/
        linters: [gosec]
        text: G304
      # It runs "go list" for a developer, who can interrupt it.
      - path: ^hack/tools/licences/main\.go$
        linters: [noctx]
      # Grafana's provisioning reads this format of dashboards.
      - path: ^hack/tools/dashboards/
        linters: [staticcheck]
        text: DashboardBuilder is deprecated

issues:
  # Everything at once: a capped report makes a second run.
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable:
    - gofmt
