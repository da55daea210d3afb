// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importconf

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/importer"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/preview"
)

type options struct {
	importer.Input
	destination
	name, image, release, cluster, targetNamespace string
}

// NewCommand returns the command "kubectl cinder import".
func NewCommand(env *cli.Env) *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "import PATH... --image IMAGE --output-dir FOLDER --secrets FILE",
		Short: "Write the manifests for an existing Cinder from its cinder.conf",
		Long: `import reads the configuration of an existing Cinder, and writes the Cinder, the backends
and the backup targets that take it over. It needs no cluster, and applies nothing.

A PATH is the cinder.conf of a service, or its folder. import also reads cinder.conf.d and
backends.conf there, or else all *.conf. Another PATH without a database adds to the
PATH before it. Other files, such as ceph.conf, keyrings, NFS shares, policy.yaml and CA
files, must be in that folder, or in a folder ceph in it or beside it. A file can have
1 MiB and 5000 options, and all files together 250 backends.

The report says what became of each option. The exit code is 1 if a field is missing or the
hub would refuse the manifests; the files are written anyway. The namespace defaults to openstack.`,
		Example: `  # Kolla
  kubectl cinder import /etc/kolla/cinder-* --host ctl1 --ceph-network 192.0.2.0/24 \
    --image registry.example.org/openstack/cinder:2025.1 \
    --cluster edge-3 -n edge-3 --target-namespace openstack \
    --output-dir sites/edge-3 --secrets ~/edge-3-secrets.yaml`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Paths = args
			return o.run(cmd.Context(), env)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.dir, "output-dir", "o", "", "Folder for the manifests and their kustomization")
	flags.StringVar(&o.secrets, "secrets", "", "File for the Secrets, outside that folder and its Git repository")
	flags.BoolVar(&o.overwrite, "overwrite", false, "Replace the files of an earlier import")
	flags.StringVar(&o.name, "name", "block-storage", "Name of the Cinder; cinder would collide with the objects of OpenStack-Helm")
	flags.StringVar(&o.image, "image", "", "Image of the new services, with the release of the old ones")
	flags.StringVar(&o.release, "release", "", "OpenStack release, such as 2025.1. Defaults to the start of the image's tag")
	flags.StringVar(&o.cluster, "cluster", "", "Registered cluster that runs the pods. Defaults to the hub")
	flags.StringVar(&o.targetNamespace, "target-namespace", "", "Namespace of the pods and the Secrets on that cluster. Defaults to the Cinder's")
	flags.StringVar(&o.Host, "host", "", "Host of the old volumes, if the files have neither host nor backend_host")
	flags.StringArrayVar(&o.CephDirs, "ceph-dir", nil, "Folder with ceph.conf and the keyrings; repeat the flag for several")
	flags.StringSliceVar(&o.CephNetworks, "ceph-network", nil, "Networks of Ceph's monitors and OSDs. Defaults to public_network in ceph.conf")
	return cmd
}

var (
	imageParts   = regexp.MustCompile(`^(.*?)(?::([^:/@]+))?(?:@(.+))?$`)
	releaseOfTag = regexp.MustCompile(`^\d{4}\.[12]`)
)

func (o options) cinder(namespace string) (c *v1alpha1.Cinder, missing []importer.Gap) {
	c = &v1alpha1.Cinder{}
	c.Name, c.Namespace, c.Spec.TargetNamespace = o.name, namespace, o.targetNamespace
	if image := imageParts.FindStringSubmatch(o.image); len(image) > 0 {
		c.Spec.Image = v1alpha1.ImageSpec{Repository: image[1], Tag: image[2], Digest: image[3]}
	}
	if o.cluster != "" {
		c.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: o.cluster}
	}
	if o.image == "" {
		missing = append(missing, importer.Gap{Field: "spec.image", Remedy: "set --image"})
	}
	if c.Spec.OpenStackRelease = cmp.Or(o.release, releaseOfTag.FindString(c.Spec.Image.Tag)); c.Spec.OpenStackRelease == "" {
		missing = append(missing, importer.Gap{Field: "spec.openStackRelease", Remedy: "set --release, or --image with the release as its tag"})
	}
	return c, missing
}

func (o options) run(ctx context.Context, env *cli.Env) error {
	if err := o.check(); err != nil {
		return err
	}
	var missing []importer.Gap
	o.Cinder, missing = o.cinder(cmp.Or(env.OnlyNamespace(), "openstack"))
	result, err := importer.Import(o.Input)
	if err != nil {
		return err
	}
	missing = slices.Compact(append(missing, result.Missing...))
	objects, err := manifests(result)
	if err != nil {
		return err
	}
	plan, err := preview.Of(ctx, preview.Input{After: objects, ClustersNamespace: env.ClustersNamespace, Now: time.Now()})
	if err != nil {
		return fmt.Errorf("check the manifests: %w", err)
	}
	if err := o.write(result, objects); err != nil {
		return err
	}
	problems, warnings := findings(plan, missing)
	printEntries(env.Out, result.Entries)
	printList(env.Out, "Warnings of the hub", warnings)
	printList(env.Out, "Missing or refused", problems)
	fmt.Fprintf(env.Out, "Wrote %d manifests to %s, and %d Secrets to %s.\n", len(objects), o.dir, len(result.Secrets), o.secrets)
	if len(problems) > 0 {
		return errors.New("the manifests are not ready; edit them, or correct the input and import again with --overwrite")
	}
	return nil
}

// findings leaves out the refusals that only repeat a missing field.
func findings(plan *preview.Plan, missing []importer.Gap) (problems, warnings []string) {
	line := func(parts ...string) string {
		return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ": ")
	}
	for _, gap := range missing {
		problems = append(problems, line(gap.Object, gap.Field+" is missing", gap.Remedy))
	}
	for _, entry := range plan.Entries {
		for _, refusal := range entry.Refusals {
			if !slices.ContainsFunc(missing, func(gap importer.Gap) bool {
				follows := refusal.Field == "" || strings.HasPrefix(refusal.Field, gap.Field)
				return gap.Object == refusal.Object && follows
			}) {
				problems = append(problems, line(refusal.Object, refusal.Field, refusal.Message))
			}
		}
		for _, warning := range entry.Warnings {
			warnings = append(warnings, line(warning.Object, warning.Message))
		}
	}
	return problems, warnings
}
