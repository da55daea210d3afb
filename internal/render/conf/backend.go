// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"fmt"
	"slices"
	"strconv"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
	"c5c3.io/cinder-operator/internal/storage"
)

const (
	sectionBackendDefaults = "backend_defaults"
	// Drivers ignore the CA in optionArrayCA unless optionVerifyArray is true, and that defaults to false.
	optionArrayCA, optionVerifyArray = "driver_ssl_cert_path", "driver_ssl_cert_verify"
)

// Backend returns the data of the Secret that the volume service of a backend mounts: backend.conf,
// volume.conf and the files of the driver. It returns an error if the backend has the name of a
// section that Cinder uses for something else, or if a value is invalid.
func Backend(c *v1alpha1.Cinder, b *v1alpha1.CinderBackend, values storage.Values) (map[string]string, error) {
	names := b.EffectiveNames()
	section := names.Section
	if err := checkName(c, section); err != nil {
		return nil, err
	}
	doc := ini.New()
	addOptions(doc, section, b.Spec.ExtraOptions, b.Spec.Type.DeniedExtraOptions())
	if err := addExtraSections(doc, c, b.Spec.Driver); err != nil {
		return nil, err
	}
	doc.Set(section, "backend_host", names.Host)
	doc.Set(section, "volume_backend_name", names.VolumeBackendName)
	if zone := b.Spec.AvailabilityZone; zone != "" {
		doc.Set(section, "backend_availability_zone", string(zone))
	}
	if cache := b.Spec.ImageVolumeCache; cache != nil && cache.Enabled {
		doc.Set(section, "image_volume_cache_enabled", "true")
		if cache.MaxCount != nil {
			doc.Set(section, "image_volume_cache_max_count", strconv.Itoa(int(*cache.MaxCount)))
		}
		if cache.MaxSizeGB != nil {
			doc.Set(section, "image_volume_cache_max_size_gb", strconv.Itoa(int(*cache.MaxSizeGB)))
		}
	}
	if hasUnusedCA(&c.Spec, &b.Spec) {
		doc.Set(section, optionVerifyArray, "true")
	}
	data, err := withDriver(doc, render.KeyBackendConf, section, "volume_driver", storage.ForBackend(b), values)
	if err != nil {
		return nil, err
	}
	enabled := ini.New()
	enabled.Set(ini.DefaultSection, "enabled_backends", section)
	if names.Cluster != "" {
		enabled.Set(ini.DefaultSection, "cluster", names.Cluster)
	}
	if data[render.KeyVolumeConf], err = enabled.Render(); err != nil {
		return nil, fmt.Errorf("render %s: %w", render.KeyVolumeConf, err)
	}
	return data, nil
}

// hasUnusedCA reports whether a backend of type Driver has a CA for its array, and no spec says whether to verify the array.
func hasUnusedCA(c *v1alpha1.CinderSpec, b *v1alpha1.CinderBackendSpec) bool {
	if b.Driver == nil {
		return false
	}
	sets := func(option string) bool {
		if value, own := b.ExtraOptions[option]; own {
			return v1alpha1.Unquote(value) != ""
		}
		return specSets(c, sectionBackendDefaults, option) ||
			slices.ContainsFunc(b.Driver.Files, func(f v1alpha1.DriverFile) bool { return f.Option == option }) ||
			slices.ContainsFunc(b.Driver.SecretOptions, func(o v1alpha1.DriverSecretOption) bool { return o.Name == option })
	}
	return sets(optionArrayCA) && !sets(optionVerifyArray)
}

// Backup returns the data of the Secret that the backup service mounts: backup.conf and the files of
// the driver. It returns an error if a value is invalid.
func Backup(c *v1alpha1.Cinder, b *v1alpha1.CinderBackupBackend, values storage.Values) (map[string]string, error) {
	doc := ini.New()
	// With a template of its own, the backup service would not find the volumes.
	templates := []string{v1alpha1.OptionVolumeNameTemplate, v1alpha1.OptionSnapshotNameTemplate}
	addOptions(doc, ini.DefaultSection, b.Spec.ExtraOptions, append(templates, b.Spec.Type.DeniedExtraOptions()...))
	doc.Set(ini.DefaultSection, "backup_use_same_host", "false")
	doc.Set(ini.DefaultSection, "host", render.BackupHost(c.Name, b.Zone()))
	if b.Zone() != "" {
		doc.Set(ini.DefaultSection, v1alpha1.OptionStorageZone, b.Zone())
	}
	return withDriver(doc, render.KeyBackupConf, ini.DefaultSection, "backup_driver", storage.ForBackup(b), values)
}

// withDriver adds the options of the driver to a section of doc. It returns the files of the
// driver, and doc under the given key.
func withDriver(doc *ini.Document, key, section, classOption string, driver storage.Driver, values storage.Values) (map[string]string, error) {
	if err := driver.Validate(values); err != nil {
		return nil, err
	}
	plan := driver.Plan(values)
	doc.Set(section, classOption, plan.Class)
	for _, option := range plan.Options {
		doc.Set(section, option.Name, option.Value)
	}
	text, err := doc.Render()
	if err != nil {
		return nil, fmt.Errorf("render %s: %w", key, err)
	}
	data := map[string]string{key: text}
	for _, file := range plan.Pod.Files {
		data[file.Key] = file.Content
	}
	if len(plan.SecretOptions) > 0 {
		secret := ini.New()
		for _, option := range plan.SecretOptions {
			secret.Add(option.Section, option.Name, option.Value)
		}
		if data[storage.KeySecretOptions], err = secret.Render(); err != nil {
			return nil, fmt.Errorf("render %s: %w", storage.KeySecretOptions, err)
		}
	}
	return data, nil
}
