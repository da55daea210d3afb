// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package arch

// module is the path of the module whose imports are checked.
const module = "c5c3.io/cinder-operator"

// A room is a folder with everything below it, and what may be imported there.
type room struct {
	// folder is the room's path below the module's root. The longest folder
	// that holds a package decides which room it is in.
	folder string
	// may names the rooms whose packages this one may import. A room may always
	// import its own packages.
	may []string
	// mayNot names packages outside the module (with everything below them)
	// that the room, its tests included, does not know.
	mayNot []string
	// helper says that the test files of every room may import this one.
	helper bool
}

// Groups of packages outside the module that a room is kept from.
var (
	clients = []string{
		"k8s.io/client-go",
		"sigs.k8s.io/controller-runtime/pkg/client",
		"sigs.k8s.io/controller-runtime/pkg/cache",
		"sigs.k8s.io/controller-runtime/pkg/cluster",
		"sigs.k8s.io/controller-runtime/pkg/manager",
	}
	multicluster = []string{"sigs.k8s.io/multicluster-runtime", "sigs.k8s.io/cluster-api"}
)

// api are the rooms that everything above them may read.
var api = []string{"api/v1alpha1", "api/catalog", "api/admission", "internal/address", "internal/decode", "internal/upgrade"}

// steps is the folder of the parts of the Cinder controller.
const steps = "controllers/cinder/internal/"

// belowSteps is what each of these parts may import.
var belowSteps = join(api, []string{
	"clusters", "projection", "internal/render", "internal/storage", "internal/podstatus", "internal/redact", "internal/change", "controllers/pipeline", steps + "pass",
	"internal/advice", "internal/jobstatus",
})

// withTools is what a package with steps may import: also the tools that all steps share.
var withTools = join(belowSteps, []string{steps + "checks", steps + "deployments", steps + "inputs", steps + "jobs", steps + "livepods", steps + "readiness", steps + "sharing"})

// rooms is the table. Imports point downwards only:
//
//	cmd -> controllers -> {internal, projection, clusters} -> api -> the pure packages that api needs
//
// These are internal/decode below api/v1alpha1, and internal/upgrade and internal/address between it and api/admission.
//
// A new top-level folder is added here before it is added to the tree: a
// package in no room fails the test.
var rooms = []room{
	{folder: "internal/decode", mayNot: join(clients, multicluster)},
	{folder: "api/v1alpha1", may: []string{"internal/decode"}, mayNot: multicluster},
	{folder: "api/catalog", mayNot: join(clients, multicluster)},
	{folder: "internal/address", may: []string{"api/v1alpha1"}, mayNot: join(clients, multicluster)},
	{folder: "internal/upgrade", may: []string{"api/v1alpha1", "internal/address"}, mayNot: join(clients, multicluster)},
	{folder: "api/admission", may: []string{"api/v1alpha1", "api/catalog", "internal/upgrade"}, mayNot: multicluster},

	{folder: "clusters", may: []string{
		"api/v1alpha1", "clusters/target", "clusters/internal/remote", "clusters/internal/registration", "clusters/internal/informers",
		"clusters/internal/transport", "clusters/internal/retry",
	}},
	{folder: "clusters/internal/remote", may: []string{
		"api/v1alpha1", "clusters/target", "clusters/internal/registration", "clusters/internal/informers", "clusters/internal/transport",
		"clusters/internal/retry",
	}},
	{folder: "clusters/internal/registration", may: []string{
		"api/v1alpha1", "clusters/internal/transport", "clusters/internal/retry",
	}},
	{folder: "clusters/internal/informers", may: []string{
		"api/v1alpha1", "clusters/target", "clusters/internal/transport", "clusters/internal/retry",
	}},
	{folder: "clusters/internal/transport"},
	{folder: "clusters/internal/retry"},
	{folder: "clusters/target"},
	{folder: "projection", may: []string{"api/v1alpha1", "clusters"}},
	{folder: "internal/storage", may: api, mayNot: join(clients, multicluster), helper: true},
	{folder: "internal/render", may: []string{"api/v1alpha1", "api/catalog", "internal/address", "internal/storage", "internal/jobstatus", "pods"}, mayNot: join(clients, multicluster)},

	{folder: "internal/render/restarts", may: join(api, []string{"internal/render", "internal/storage"}), mayNot: multicluster, helper: true},
	{folder: "internal/advice", may: join(api, []string{"internal/render", "internal/storage"}), mayNot: join(clients, multicluster), helper: true},
	{folder: "internal/crdschema", may: []string{"api/v1alpha1", "config"}, mayNot: multicluster},
	{folder: "internal/change", may: join(api, []string{"internal/crdschema", "internal/render", "internal/render/restarts", "internal/report"}), mayNot: multicluster, helper: true},
	{folder: "internal/placement", may: []string{"api/v1alpha1"}, mayNot: join(clients, multicluster)},
	{folder: "internal/preview", may: join(api, []string{"internal/advice", "internal/change", "internal/crdschema", "internal/placement", "internal/redact"}), mayNot: multicluster, helper: true},
	{folder: "internal/certificates", mayNot: multicluster, helper: true},
	{folder: "internal/redact", may: []string{"api/v1alpha1", "api/catalog", "internal/render", "internal/storage"}, mayNot: join(clients, multicluster)},
	{folder: "internal/importer", may: join(api, []string{"internal/advice", "internal/render", "internal/storage"}), mayNot: multicluster},
	{folder: "internal/podstatus", may: []string{"internal/render"}, mayNot: join(clients, multicluster)},
	{folder: "internal/reasons", may: []string{"api/v1alpha1"}, mayNot: join(clients, multicluster), helper: true},
	{folder: "internal/jobstatus", mayNot: join(clients, multicluster)},
	{folder: "internal/report", may: []string{"api/v1alpha1"}, mayNot: join(clients, multicluster), helper: true},
	{folder: "internal/volumetest", may: []string{"pods"}, mayNot: join(clients, multicluster)},
	{folder: "internal/owners", may: []string{"api/v1alpha1", "clusters", "projection"}},
	{folder: "internal/hubcache", helper: true},
	{folder: "internal/crdcheck", may: []string{"api/v1alpha1"}, mayNot: multicluster},

	{folder: "controllers/pipeline", may: []string{"api/v1alpha1", "clusters", "projection", "internal/redact"}},
	{folder: "controllers/annotations", may: []string{"api/v1alpha1"}, mayNot: multicluster},
	{folder: "controllers/cinder", may: join(withTools, []string{
		"controllers/orphans", "controllers/rollout", steps + "stop", steps + "applied", steps + "backends", steps + "configuration", steps + "credentials", steps + "database",
		steps + "exposure", steps + "metrics", steps + "probes", steps + "selftest", steps + "setup", steps + "state", steps + "succession", steps + "workloads",
	})},

	// The tools of the steps.
	{folder: steps + "pass", may: belowSteps},
	{folder: steps + "inputs", may: belowSteps},
	{folder: steps + "livepods", may: belowSteps},
	{folder: steps + "sharing", may: belowSteps},
	{folder: steps + "jobs", may: join(belowSteps, []string{steps + "livepods"})},
	{folder: steps + "deployments", may: join(belowSteps, []string{steps + "livepods"})},
	{folder: steps + "readiness", may: join(belowSteps, []string{steps + "deployments"})},

	// The steps.
	{folder: steps + "applied", may: join(withTools, []string{"internal/report", "controllers/rollout", steps + "configuration", steps + "database"})},
	{folder: steps + "checks", may: join(withTools, []string{steps + "configuration"})},
	{folder: steps + "backends", may: join(withTools, []string{"internal/render/restarts"})},
	{folder: steps + "configuration", may: join(withTools, []string{steps + "credentials"})},
	{folder: steps + "credentials", may: join(withTools, []string{steps + "exposure"})},
	{folder: steps + "database", may: join(withTools, []string{"internal/report", steps + "configuration"})},
	{folder: steps + "exposure", may: withTools},
	{folder: steps + "metrics", may: join(belowSteps, []string{steps + "probes", steps + "state"})},
	{folder: steps + "probes", may: join(withTools, []string{"internal/report"})},
	{folder: steps + "selftest", may: join(withTools, []string{"internal/volumetest", "controllers/rollout"})},
	{folder: steps + "setup", may: join(withTools, []string{"internal/report"})},
	{folder: steps + "succession", may: join(withTools, []string{steps + "backends"})},
	{folder: steps + "state", may: join(withTools, []string{"internal/report", steps + "probes"})},
	{folder: steps + "stop", may: join(withTools, []string{"internal/report", "internal/change"})},
	{folder: steps + "workloads", may: join(withTools, []string{steps + "database", steps + "exposure", steps + "probes"})},

	{folder: "controllers/orphans", may: []string{"api/v1alpha1", "clusters", "projection", "internal/owners"}},
	{folder: "controllers/rollout", may: []string{"api/v1alpha1", "api/admission", "controllers/pipeline", "internal/placement", "internal/redact"}, helper: true},
	{folder: "controllers/satellite", may: join(api, []string{"clusters", "projection", "internal/render", "internal/storage", "internal/advice", "controllers/pipeline"})},
	{folder: "controllers/targetcluster", may: []string{"api/v1alpha1", "clusters", "controllers/pipeline", "internal/placement", "internal/redact"}, helper: true},

	// The kubectl plugin reads what the operator wrote, and starts no controller.
	{folder: "internal/plugin", may: join(api, []string{
		"clusters", "projection", "internal/render", "internal/crdcheck", "internal/podstatus", "internal/jobstatus", "internal/redact", "config", "pods",
		"internal/change", "internal/importer", "internal/owners", "internal/placement", "internal/preview", "internal/reasons", "internal/report", "internal/volumetest",
	})},

	{folder: "cmd", may: join(api, []string{
		"clusters", "projection", "internal/render", "internal/advice", "internal/change", "internal/crdcheck", "internal/hubcache", "internal/plugin", "internal/certificates", "internal/redact",
		"controllers/pipeline", "controllers/cinder", "controllers/satellite", "controllers/targetcluster", "controllers/annotations", "controllers/rollout",
	})},

	// Embeds the code that runs in the pods of a Cinder.
	{folder: "pods"},
	// Embeds the generated manifests for whoever installs them.
	{folder: "config"},

	{folder: "hack/verify"},
	{folder: "hack/compat"},

	{folder: "test/arch"},
	{folder: "test/demo"},
	{folder: "test/corpus", may: api, helper: true},
	{folder: "test/testutil", may: join(api, []string{"projection", "internal/render", "internal/redact"}), helper: true},
	{folder: "test/e2e", may: everyRoomBelowCmd},
	{folder: "test/e2e/plugin", may: join(everyRoomBelowCmd, []string{"internal/plugin"})},
	{folder: "test/e2e/real", may: join(everyRoomBelowCmd, []string{"internal/plugin"})},
	{folder: "test/fuzz", may: join(api, []string{"internal/render"})},
	{folder: "test/bench", may: join(everyRoomBelowCmd, []string{"test/testutil"})},
}

// everyRoomBelowCmd is what a suite may import. It starts the commands as
// processes and never links them.
var everyRoomBelowCmd = join(api, []string{
	"clusters", "projection", "internal/render", "internal/redact",
	"controllers/pipeline", "controllers/cinder", "controllers/satellite", "config",
})

// nowhere lists what no package of the module imports or reaches through
// another one: the lab and what it runs are modules of their own, so are the
// tools, and what only an API server can say is asked of an API server.
var nowhere = []string{
	module + "/test/lab",
	module + "/hack/tools",
	"k8s.io/kubernetes",
	"go.etcd.io/etcd/server",
	"sigs.k8s.io/kwok",
	"sigs.k8s.io/controller-tools",
	"github.com/golangci/golangci-lint",
	"sigs.k8s.io/controller-runtime/pkg/client/fake",
	"k8s.io/client-go/kubernetes/fake",
	"k8s.io/client-go/dynamic/fake",
	"k8s.io/client-go/metadata/fake",
}

func join(lists ...[]string) []string {
	var all []string
	for _, list := range lists {
		all = append(all, list...)
	}
	return all
}
