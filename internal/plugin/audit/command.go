// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"context"
	"errors"
	"fmt"
	"log"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// cindersAtOnce limits the load on a storage or a Nova that several Cinders share.
const cindersAtOnce = 4

// NewCommand returns the command "kubectl cinder audit".
func NewCommand(env *cli.Env) *cobra.Command {
	a := &auditor{env: env, progress: log.New(env.ErrOut, "", 0)}
	selection := cli.Selection{AllowAll: true}
	var format output.Format
	var memory string
	cmd := &cobra.Command{
		Use:   "audit [NAME | -l SELECTOR]",
		Short: "Compare the database of Cinders with their storage",
		Long: `Compare the database of a Cinder with Ceph and NFS, and print the command that repairs each
finding. Without a name, the command takes all Cinders of the namespace. It only reads, and
also works while a Cinder is stopped. Temporary Jobs on the cluster of the Cinder look for:

  - volumes, snapshots and backups whose data is missing or has another size
  - data that has no row, or only a deleted one
  - quotas that differ from the real usage
  - attachments that contradict their volume, or that only Cinder or only Nova has
  - in a stopped Cinder: unfinished work, and failed volumes that have data

The exit code is:

  0  everything was checked, and there is no finding
  1  the audit could not start for a Cinder, or was interrupted
  2  there are findings
  3  there is no finding, but a part was not checked, such as another driver`,
		Example: `  kubectl cinder audit cinder -n openstack
  kubectl cinder audit -A -o json`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: env.CompleteCinders,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if a.timeout < time.Second || a.timeout > 24*time.Hour {
				return errors.New("--timeout must be between 1s and 24h")
			}
			if a.memory, err = resource.ParseQuantity(memory); err != nil || a.memory.Cmp(resource.MustParse("128Mi")) < 0 {
				return errors.New("--memory must be a quantity of at least 128Mi")
			}
			if a.hub, err = env.Hub(); err != nil {
				return err
			}
			cinders, err := selection.Find(cmd.Context(), env, a.hub, args)
			if err != nil {
				return err
			}
			results := a.auditAll(cmd.Context(), cinders)
			if cmd.Context().Err() != nil {
				return errors.New("the audit was interrupted")
			}
			return write(env, format, results, len(args) > 0)
		},
	}
	selection.AddFlags(cmd.Flags())
	format.AddFlag(cmd.Flags(), output.JSON)
	cmd.Flags().DurationVar(&a.timeout, "timeout", 10*time.Minute, "How long each Job may run")
	cmd.Flags().StringVar(&memory, "memory", workload.AuditMemory, "Memory limit of each Job")
	env.AddTargetFlag(cmd.Flags())
	return cmd
}

// auditor has what the audits of all Cinders share.
type auditor struct {
	env     *cli.Env
	hub     *cli.Cluster
	timeout time.Duration
	memory  resource.Quantity
	// progress writes to the error output, for all goroutines.
	progress *log.Logger
}

func (a *auditor) auditAll(ctx context.Context, cinders []*v1alpha1.Cinder) []Result {
	results := make([]Result, len(cinders))
	inParallel(len(cinders), cindersAtOnce, func(i int) {
		if ctx.Err() == nil {
			results[i] = a.audit(ctx, cinders[i])
		}
	})
	return results
}

// inParallel calls do for each number below count, and returns after the last call.
func inParallel(count, atOnce int, do func(int)) {
	var all sync.WaitGroup
	slots := make(chan struct{}, atOnce)
	for i := range count {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			do(i)
		})
	}
	all.Wait()
}

func write(env *cli.Env, format output.Format, results []Result, named bool) error {
	var value any = map[string][]Result{"cinders": results}
	if named {
		value = results[0]
	}
	if format == "" {
		for i := range results {
			if i > 0 {
				fmt.Fprintln(env.Out)
			}
			results[i].print(env.Out, env, output.NewPainter(env.Out))
		}
	} else if err := format.Write(env.Out, value); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	if code := exitCode(results); code != cli.ExitOK {
		return &cli.ExitError{Code: code}
	}
	return nil
}
