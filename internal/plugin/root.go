// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"sync"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/internal/plugin/applynow"
	"c5c3.io/cinder-operator/internal/plugin/audit"
	"c5c3.io/cinder-operator/internal/plugin/backups"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/health"
	"c5c3.io/cinder-operator/internal/plugin/importconf"
	"c5c3.io/cinder-operator/internal/plugin/logs"
	"c5c3.io/cinder-operator/internal/plugin/orphans"
	"c5c3.io/cinder-operator/internal/plugin/pause"
	"c5c3.io/cinder-operator/internal/plugin/plan"
	"c5c3.io/cinder-operator/internal/plugin/report"
	"c5c3.io/cinder-operator/internal/plugin/restart"
	"c5c3.io/cinder-operator/internal/plugin/rollout"
	"c5c3.io/cinder-operator/internal/plugin/selftest"
	"c5c3.io/cinder-operator/internal/plugin/status"
	"c5c3.io/cinder-operator/internal/plugin/stop"
	"c5c3.io/cinder-operator/internal/plugin/targets"
	"c5c3.io/cinder-operator/internal/plugin/trace"
)

// NewCommand returns the root command with all subcommands.
func NewCommand(env *cli.Env) *cobra.Command {
	root := &cobra.Command{
		Use:   "kubectl-cinder",
		Short: "Show and operate the Cinders of a hub",
		Long: `kubectl cinder shows and operates the Cinders of a hub, and their workloads on target clusters.

The current context of your kubeconfig must be the hub. For a target cluster, the
commands use the credentials of its registration. If you lack a permission, they
list the objects that they could not read, and show the others.`,
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl cinder"},
		// Main prints errors once and without the usage text.
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.SetIn(env.In)
	root.SetOut(env.Out)
	root.SetErr(env.ErrOut)
	env.AddFlags(root.PersistentFlags())
	root.AddCommand(
		backups.NewCommand(env),
		status.NewCommand(env), health.NewCommand(env), selftest.NewCommand(env), report.NewCommand(env), targets.NewCommand(env), orphans.NewCommand(env),
		pause.NewCommand(env), pause.NewResumeCommand(env), stop.NewCommand(env), stop.NewStartCommand(env),
		applynow.NewCommand(env), rollout.NewCommand(env), audit.NewCommand(env), newVersionCommand(env),
		trace.NewCommand(env), logs.NewCommand(env), restart.NewCommand(env), plan.NewCommand(env), importconf.NewCommand(env),
	)
	return root
}

// discardLogs drops the messages of the client libraries, which would disturb the output of a command. It acts
// once, because klog must not get a logger while a client uses it.
var discardLogs = sync.OnceFunc(func() {
	log.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
})

// Main runs one command line and returns the exit code.
func Main(ctx context.Context, env *cli.Env, args []string) int {
	discardLogs()
	root := NewCommand(env)
	root.SetArgs(args)
	err := root.ExecuteContext(ctx)
	if err != nil && err.Error() != "" {
		fmt.Fprintf(env.ErrOut, "error: %v\n", err)
	}
	return cli.ExitCode(err)
}
