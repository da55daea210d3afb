// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/preview"
)

// exitCodes leaves 1 to the errors, and 2 to Go, which ends a crashed program with it.
var exitCodes = map[preview.Result]int{preview.NoChange: cli.ExitOK, preview.Change: 3, preview.Loss: 4, preview.Refusal: 5}

type options struct {
	from, to []string
	prune    bool
	format   output.Format
	now      func() time.Time
}

// NewCommand returns the command "kubectl cinder plan".
func NewCommand(env *cli.Env) *cobra.Command {
	o := options{now: time.Now}
	cmd := &cobra.Command{
		Use:   "plan -f NEW [--from OLD]",
		Short: "Show what new manifests would do, before you apply them",
		Long: `plan compares new manifests with old ones, and needs no kubeconfig for that. Without
--from, it compares them with the hub, which it only reads.

For each Cinder it shows the losses, what the hub would refuse, the warnings, the old and
new values, an upgrade or a migration, the services that restart, the checks, the wave and
the window. Cinders with the same result share one entry. The rules are those of the
plugin's version, so use the version of your operator.

A path is a file, a folder with its subfolders, or - for the standard input. plan builds
each folder that has a kustomization. It reads Cinders, their backends, CinderRollouts,
Namespaces and registrations, and ignores other kinds. Where kubectl, Flux and Argo CD
differ, it shows the worst result. It honours .sourceignore, as Flux does.

Exit codes: 0 no change, 1 or 2 an error, 3 a change, 4 a loss, 5 a refusal by the hub.`,
		Example: `  # A checkout of the main branch, and the working tree
  kubectl cinder plan --from ../main/sites --from ../main/rollout -f sites -f rollout

  # The hub, and a chart
  helm template cinders ./chart | kubectl cinder plan -f - --prune`,
		Args: cli.NoName(cli.ExitFailed, "kubectl cinder plan -f"),
		RunE: func(cmd *cobra.Command, _ []string) error { return o.run(cmd.Context(), env) },
	}
	flags := cmd.Flags()
	flags.StringArrayVarP(&o.to, "filename", "f", nil, "Path of the new manifests; repeat the flag for several")
	flags.StringArrayVar(&o.from, "from", nil, "Path of the old manifests; repeat the flag for several. An object that only they have counts as deleted")
	flags.BoolVar(&o.prune, "prune", false, "Count the Cinders and backends of the hub as deleted if the manifests lack them; -n limits this to one namespace")
	o.format.AddFlag(flags, output.JSON, output.Markdown)
	return cmd
}

func (o options) run(ctx context.Context, env *cli.Env) error {
	in, files, err := o.read(ctx, env)
	if err != nil {
		return err
	}
	plan, err := preview.Of(ctx, in)
	if err != nil {
		return err
	}
	plan.Ignored, plan.Warnings = files.ignored, slices.Compact(files.warnings)
	env.Filter.Hide(plan.Credentials, nil)
	switch o.format {
	case output.JSON:
		err = o.format.Write(env.Out, plan)
	case output.Markdown:
		err = writeMarkdown(env.Out, plan)
	default:
		err = writeText(env.Out, plan)
	}
	if err != nil || plan.Result == preview.NoChange {
		return err
	}
	return &cli.ExitError{Code: exitCodes[plan.Result]}
}

// read also returns the new side.
func (o options) read(ctx context.Context, env *cli.Env) (in preview.Input, after *manifests, err error) {
	in = preview.Input{ClustersNamespace: env.ClustersNamespace, Now: o.now(), Variables: true}
	paths := slices.Concat(o.from, o.to)
	switch first := slices.Index(paths, stdin); {
	case len(o.to) == 0:
		return in, nil, errors.New("name the new manifests with -f")
	case first >= 0 && slices.Contains(paths[first+1:], stdin):
		return in, nil, errors.New("only one path can be the standard input; save the other manifests in a file")
	}
	namespace := cmp.Or(env.OnlyNamespace(), metav1.NamespaceDefault)
	if len(o.from) == 0 {
		if namespace, err = env.Namespace(); err != nil {
			return in, nil, withoutHub(err)
		}
	}
	after, err = readManifests(env, o.to, namespace, true)
	if err != nil {
		return in, nil, err
	}
	before, err := readManifests(env, o.from, namespace, false)
	if err != nil {
		return in, nil, err
	}
	in.Before, in.After, in.Skipped = before.objects, after.objects, skipped(before, after)
	switch {
	case !slices.ContainsFunc(slices.Concat(in.Before, in.After), preview.IsResource) && !o.prune:
		err = errors.New("the manifests have no Cinder, backend or CinderRollout; check the paths, and any .sourceignore")
	case len(o.from) == 0:
		err = readHub(ctx, env, &in, o.prune)
	}
	return in, after, err
}
