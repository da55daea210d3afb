// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Input names the files, and has the facts that no file of Cinder has.
type Input struct {
	// Paths has a file or a folder for each service.
	Paths []string
	// CephDirs are further folders with ceph.conf and keyrings.
	CephDirs []string
	// Cinder has the name, the release, the image and the target. Import fills a copy.
	Cinder *v1alpha1.Cinder
	// Host is the host of the backends whose files name none.
	Host string
	// CephNetworks replace public_network of ceph.conf.
	CephNetworks []string
}

// Class says what has become of an option.
type Class int

// The classes, from the least to the most serious.
const (
	Dropped Class = iota + 1
	Passed
	Field
	InSecret
	Decision
)

// The notes of dropped options.
const (
	noteOwned   = "the operator sets it, or needs its default"
	noteDefault = "it has Cinder's default"
	noteEmpty   = "it is empty"
	noteUnused  = "no imported service reads it"
)

// Entry is a line of the report.
type Entry struct {
	// Section and Name are empty for a line that concerns no single option.
	Section, Name string
	Class         Class
	// Note is the reason. It is empty if the new services read the old value.
	Note string
}

// Gap is a field that the import cannot fill.
type Gap struct {
	// Object is empty for the Cinder, and otherwise has the form CinderBackend/NAME.
	Object, Field, Remedy string
}

// Result is the outcome of Import. It has not passed admission yet.
type Result struct {
	admission.Specs
	// Secrets has the data of each Secret by its name.
	Secrets map[string]map[string]string
	// Entries is sorted, and has the same option of several services once.
	Entries []Entry
	Missing []Gap
}

type converter struct {
	Input
	out     Result
	spec    *v1alpha1.CinderSpec
	catalog *catalog.Catalog
	// exact says that the catalog is that of the release.
	exact    bool
	services []*service
	options  []*option
	shared   map[string]scope
	// copies has the old path for each file that find has returned.
	copies map[string]string
	// expanded counts the bytes that the references to other options have read.
	expanded int
	err      error
}

// Import converts the files. Its error says that one of them cannot be read, or has copies that differ.
func Import(in Input) (*Result, error) {
	c := &converter{Input: in, shared: map[string]scope{}, copies: map[string]string{}}
	c.out.Cinder, c.out.Secrets = in.Cinder.DeepCopy(), map[string]map[string]string{}
	c.out.Cinder.TypeMeta = typeMeta(v1alpha1.KindCinder)
	c.spec = &c.out.Cinder.Spec
	if c.catalog, c.exact = catalog.For(c.spec.OpenStackRelease); !c.exact {
		c.catalog, _ = catalog.For(slices.Max(catalog.Releases()))
	}
	if err := c.read(); err != nil {
		return nil, err
	}
	c.names()
	c.database()
	c.messaging()
	c.keystone()
	c.integrations()
	c.policy()
	c.backends()
	c.backups()
	c.remaining()
	c.decide("the Cinder has no spec.deletionProtection, dbBackup, volumeTest or maintenance; for production, go through docs/install/production-checklist.md")
	// An unused or dropped copy of an option that another service has used needs no line.
	highest := map[[2]string]Class{}
	for _, o := range c.options {
		key := [2]string{o.Section, o.Name}
		highest[key] = max(highest[key], o.Class)
	}
	for _, o := range c.options {
		switch class := highest[[2]string{o.Section, o.Name}]; {
		case class == 0:
			c.out.Entries = append(c.out.Entries, Entry{o.Section, o.Name, Dropped, noteUnused})
		case o.Class > Dropped || o.Class == class:
			c.out.Entries = append(c.out.Entries, o.Entry)
		}
		if o.former[1] != "" {
			c.out.Entries = append(c.out.Entries, Entry{o.former[0], o.former[1], max(o.Class, Dropped), "see its new name, [" + o.Section + "] " + o.Name})
		}
	}
	slices.SortFunc(c.out.Entries, func(a, b Entry) int {
		return cmp.Or(cmp.Compare(b.Class, a.Class), cmp.Compare(a.Note, b.Note), cmp.Compare(a.Section, b.Section), cmp.Compare(a.Name, b.Name))
	})
	c.out.Entries = slices.Compact(c.out.Entries)
	return &c.out, c.err
}

func typeMeta(kind string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: kind}
}

// section returns the unused options of a section that all services share.
func (c *converter) section(name string) scope {
	if c.shared[name] == nil {
		c.shared[name] = scopeOf(c.services, name)
	}
	return c.shared[name]
}

func (c *converter) decide(format string, args ...any) {
	c.out.Entries = append(c.out.Entries, Entry{Class: Decision, Note: fmt.Sprintf(format, args...)})
}

func (c *converter) lacks(object, field, remedy string) {
	c.out.Missing = append(c.out.Missing, Gap{object, field, remedy})
}

// secret stores a value, and returns the name of its Secret. The name differs from those of the operator's own
// Secrets. For an empty value, it asks the user for what.
func (c *converter) secret(suffix, key, value, what string) string {
	name := c.Cinder.Name + "-imported-" + suffix
	if value == "" {
		c.decide("the files lack %s; put it into the key %s of the Secret %s", what, key, name)
		return name
	}
	c.out.Secrets[name] = with(c.out.Secrets[name], key, value)
	return name
}

// fileSecret is secret for the content of a file of the old services.
func (c *converter) fileSecret(suffix, key, oldPath string) string {
	var content string
	for _, s := range c.services {
		if content == "" && oldPath != "" {
			content, _ = c.content(s, oldPath)
		}
	}
	return c.secret(suffix, key, content, cmp.Or(oldPath, "a CA certificate"))
}

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// objectName returns a valid name that no other backend or backup target has.
func (c *converter) objectName(wish string) string {
	base := cmp.Or(strings.Trim(notInName.ReplaceAllString(strings.ToLower(wish), "-"), "-"), "backend")
	// Admission allows 35 characters, and 47 together with the Cinder. A number may follow.
	base = strings.TrimRight(base[:max(1, min(len(base), 32, 44-len(c.Cinder.Name)))], "-")
	for i, name := 2, base; ; i, name = i+1, fmt.Sprint(base, "-", i) {
		if !catalog.IsSection(name) && !slices.ContainsFunc(c.out.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == name }) &&
			!slices.ContainsFunc(c.out.BackupBackends, func(b v1alpha1.CinderBackupBackend) bool { return b.Name == name }) {
			return name
		}
	}
}
