// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// driverDefaults are the options that drivers read from [DEFAULT], and that change nothing else.
var driverDefaults = []string{"zoning_mode", "ssh_hosts_key_file", "strict_ssh_host_key_policy"}

// zoneManager is the only section of Cinder in which a backend can set any option.
const zoneManager = "fc-zone-manager"

// ValidateDriver checks the rules for a CinderBackend of type Driver that its schema does not have. The
// renderer applies them too, because the object may have bypassed the webhooks. No error contains the
// value of an option.
func ValidateDriver(obj *v1alpha1.CinderBackend) field.ErrorList {
	c := &check{}
	if obj.Spec.Driver != nil {
		c.driver(field.NewPath("spec"), obj)
	}
	return c.errs
}

func (c *check) driver(spec *field.Path, obj *v1alpha1.CinderBackend) {
	d, path := obj.Spec.Driver, spec.Child("driver")
	c.noCredentials(spec.Child("extraOptions"), obj.Spec.ExtraOptions, path.Child("secretOptions"))
	denied := v1alpha1.CinderBackendTypeDriver.DeniedExtraOptions()
	notDenied := func(at *field.Path, name string) {
		if slices.Contains(denied, name) {
			c.errs = append(c.errs, field.Forbidden(at, name+" is set by the operator and cannot be overridden"))
		}
	}
	for i, option := range d.SecretOptions {
		notDenied(path.Child("secretOptions").Index(i).Child("name"), option.Name)
	}
	for i, file := range d.Files {
		at := path.Child("files").Index(i).Child("option")
		notDenied(at, file.Option)
		if file.Option == "" {
			continue
		}
		_, inExtraOptions := obj.Spec.ExtraOptions[file.Option]
		inEarlierFile := slices.ContainsFunc(d.Files[:i], func(f v1alpha1.DriverFile) bool { return f.Option == file.Option })
		inSecretOptions := slices.ContainsFunc(d.SecretOptions, func(o v1alpha1.DriverSecretOption) bool { return o.Name == file.Option })
		if inExtraOptions || inEarlierFile || inSecretOptions {
			c.invalid(at, file.Option, "another field of this CinderBackend also sets this option; remove one of them")
		}
	}
	for i, section := range d.ExtraSections {
		at := path.Child("extraSections").Index(i)
		// oslo.config ignores the case of a section name.
		if strings.EqualFold(section.Name, obj.EffectiveNames().Section) ||
			slices.ContainsFunc(d.ExtraSections[:i], func(s v1alpha1.DriverSection) bool { return strings.EqualFold(s.Name, section.Name) }) {
			c.invalid(at.Child("name"), section.Name, "must differ from the names of the backend and of the other sections by more than case")
		}
		c.driverSection(at, section)
	}
	for i, export := range d.Exports {
		c.nfs(path.Child("exports").Index(i), v1alpha1.NFSExportSpec(export))
	}
	for i, egress := range d.Egress {
		c.network(path.Child("egress").Index(i).Child("cidr"), egress.CIDR)
	}
}

// driverSection refuses Cinder's own sections. With auth_url in [nova], for example, the service would
// send the password of the service user to any server.
func (c *check) driverSection(path *field.Path, section v1alpha1.DriverSection) {
	c.extraOptions(path.Child("options"), section.Options, nil)
	// The schema has these limits only for spec.extraOptions.
	for name, value := range section.Options {
		if utf8.RuneCountInString(name) > 256 || utf8.RuneCountInString(value) > 1024 {
			c.invalid(path.Child("options"), len(section.Options), "keys are limited to 256 characters and values to 1024")
			break
		}
	}
	c.noCredentials(path.Child("options"), section.Options, path.Child("secretOptions"))
	switch {
	case section.Name == catalog.DefaultSection:
		allowed := func(at *field.Path, name string) {
			if !slices.Contains(driverDefaults, name) {
				c.invalid(at, name, "set this option in spec.extraConfig of the Cinder; here, DEFAULT can only have %s", strings.Join(driverDefaults, ", "))
			}
		}
		for _, name := range slices.Sorted(maps.Keys(section.Options)) {
			allowed(path.Child("options").Key(name), name)
		}
		for i, option := range section.SecretOptions {
			allowed(path.Child("secretOptions").Index(i).Child("name"), option.Name)
		}
	case section.Name == zoneManager:
	case strings.EqualFold(section.Name, catalog.DefaultSection):
		c.invalid(path.Child("name"), section.Name, "write %s, in upper case", catalog.DefaultSection)
	case strings.EqualFold(section.Name, zoneManager):
		c.invalid(path.Child("name"), section.Name, "write %s, in lower case", zoneManager)
	case catalog.IsSection(section.Name):
		c.invalid(path.Child("name"), section.Name, "this section belongs to Cinder; set its options in spec.extraConfig of the Cinder")
	}
}

func (c *check) noCredentials(path *field.Path, options map[string]string, instead *field.Path) {
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if catalog.IsDriverCredential(name, options[name]) {
			c.errs = append(c.errs, field.Forbidden(path.Key(name),
				"anyone who can read this CinderBackend could see this credential; move the value to a Secret, and name the Secret in "+instead.String()))
		}
	}
}

// unknownToDriver warns about a class and options that the catalog does not have. It refuses nothing:
// working configurations have such options, and the image of a vendor can have any driver.
func (c *check) unknownToDriver(path *field.Path, spec *v1alpha1.CinderBackendSpec, parent *v1alpha1.Cinder) {
	release := slices.Max(catalog.Releases())
	if spec.Image != nil {
		release = spec.Image.Release()
	} else if parent != nil {
		release = parent.Spec.OpenStackRelease
	}
	options, ok := catalog.For(release)
	if !ok {
		c.warn("spec.driver: the operator has no option catalog for release %s, so the names of the class and the options are not checked", release)
		return
	}
	d := spec.Driver
	driver, known := options.Driver(d.Class)
	if !known {
		c.warn("spec.driver.class: cinder %s has no such driver; correct the name, unless the image adds this driver", release)
	}
	if enabled, _ := strconv.ParseBool(spec.ExtraOptions["enable_unsupported_driver"]); driver.Unsupported && !enabled {
		c.warn("spec.driver.class: cinder %s does not support this driver; it starts only with enable_unsupported_driver: \"true\" in spec.extraOptions", release)
	}
	check := func(at *field.Path, name string) {
		if name != "" && !options.DriverOption(d.Class, name) {
			c.warn("%s: the cinder %s option catalog has no option %s for this driver, so the driver may ignore it; check the spelling", at, release, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(spec.ExtraOptions)) {
		check(path.Child("extraOptions"), name)
	}
	for _, option := range d.SecretOptions {
		check(path.Child("driver", "secretOptions"), option.Name)
	}
	for _, file := range d.Files {
		check(path.Child("driver", "files"), file.Option)
	}
}
