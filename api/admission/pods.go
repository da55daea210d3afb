// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/api/resource"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// pods checks the settings for all pods of a Cinder.
func (c *check) pods(path *field.Path, spec *v1alpha1.CinderSpec) {
	c.podMetadata(path, spec.PodMetadata)
	for _, component := range []v1alpha1.Component{v1alpha1.ComponentVolume, v1alpha1.ComponentBackup} {
		c.storageNetworks(string(component)+" service", spec.EffectivePodMetadata(component), spec.Jobs)
	}
}

// annotationNetworks lists the further networks of a pod for Multus.
const annotationNetworks = "k8s.v1.cni.cncf.io/networks"

// storageNetworks warns if spec.jobs takes a network from the pods that read the storage in place of a service.
func (c *check) storageNetworks(service string, pod v1alpha1.PodMetadata, jobs *v1alpha1.JobSpec) {
	ofJobs, replaces := ptr.Deref(jobs, v1alpha1.JobSpec{}).PodAnnotations[annotationNetworks]
	if !replaces {
		return
	}
	// In the form JSON, this compares the words, which include the names.
	words := func(list string) []string {
		return strings.FieldsFunc(list, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,[]{}:"`, r) })
	}
	if !sets.New(words(ofJobs)...).HasAll(words(pod.PodAnnotations[annotationNetworks])...) {
		c.warn("spec.jobs.podAnnotations[%s] of the Cinder lacks a network of the %s, so data checks and audits may not reach the storage; add the network there",
			annotationNetworks, service)
	}
}

func (c *check) podMetadata(path *field.Path, m v1alpha1.PodMetadata) {
	c.errs = slices.Concat(c.errs,
		metav1validation.ValidateLabels(m.PodLabels, path.Child("podLabels")),
		apivalidation.ValidateAnnotations(m.PodAnnotations, path.Child("podAnnotations")))
}

func (c *check) imageConversion(path *field.Path, v *v1alpha1.ImageConversionSpec) {
	if v != nil && v.Size.Cmp(resource.MustParse("1Gi")) < 0 {
		c.warn("%s: %s is less than 1Gi, which is too small for most images; write the size with its unit, such as 200Gi", path.Child("size"), v.Size.String())
	}
}
