// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestPods_HaveTheAccountThePullSecretsAndTheMetadataOfTheSpec(t *testing.T) {
	c, f := full()
	c.Spec.ServiceAccountName = "storage"
	c.Spec.ImagePullSecrets = []v1alpha1.SecretNameRefSpec{{Name: "registry"}}
	// The keys of the operator are here as if the Cinder had bypassed admission.
	c.Spec.PodLabels = map[string]string{"mesh": "all", render.LabelInstance: "other", "pod-template-hash": "x"}
	c.Spec.PodAnnotations = map[string]string{"team": "storage", render.AnnotationDBConnectionHash: "x"}
	c.Spec.API.Deployment.PodLabels = map[string]string{"mesh": "api"}
	c.Spec.Jobs = &v1alpha1.JobSpec{PodLabels: map[string]string{"mesh": "job"}}
	for name, template := range templates(objects(c, f)) {
		mesh := template.Labels[render.LabelComponent]
		if mesh != render.ComponentAPI && mesh != render.ComponentJob {
			mesh = "all"
		}
		if l := template.Labels; l["mesh"] != mesh || l[render.LabelInstance] != c.Name || l["pod-template-hash"] != "" {
			t.Errorf("%s has the labels %v", name, l)
		}
		if a := template.Annotations; a["team"] != "storage" || a[render.AnnotationDBConnectionHash] == "x" {
			t.Errorf("%s has the annotations %v", name, a)
		}
		if pod := template.Spec; pod.ServiceAccountName != "storage" || !slices.Equal(pod.ImagePullSecrets, []corev1.LocalObjectReference{{Name: "registry"}}) {
			t.Errorf("%s has the account %q and the pull Secrets %v", name, pod.ServiceAccountName, pod.ImagePullSecrets)
		}
	}
}

func TestPods_LeaveTheirIDsToTheCluster(t *testing.T) {
	c, f := full()
	c.Spec.UserAndGroupIDs = v1alpha1.IDsFromCluster
	for name, template := range templates(objects(c, f)) {
		if s := template.Spec.SecurityContext; s.RunAsUser != nil || s.RunAsGroup != nil || s.FSGroup != nil || !*s.RunAsNonRoot {
			t.Errorf("%s has the security context %v", name, s)
		}
		for _, v := range template.Spec.Volumes {
			if v.Secret != nil && *v.Secret.DefaultMode&0o004 == 0 || v.Projected != nil && *v.Projected.DefaultMode&0o004 == 0 {
				t.Errorf("%s cannot read the volume %s without an fsGroup", name, v.Name)
			}
		}
	}
}

func TestPods_HaveTheGroupsOfTheSpecAndWithExportsNoFSGroup(t *testing.T) {
	for _, conversion := range []*v1alpha1.ImageConversionSpec{nil, {Size: resource.MustParse("200Gi")}} {
		c, f := full()
		c.Spec.SupplementalGroups = []int32{165}
		c.Spec.Volume = &v1alpha1.VolumeSpec{ImageConversion: conversion}
		for name, template := range templates(objects(c, f)) {
			s, volumes := template.Spec.SecurityContext, template.Spec.Volumes
			exports := slices.ContainsFunc(volumes, func(v corev1.Volume) bool { return v.CSI != nil })
			converts := slices.ContainsFunc(volumes, func(v corev1.Volume) bool { return v.Ephemeral != nil })
			if !slices.Contains(s.SupplementalGroups, 165) || (s.FSGroup == nil) != (exports && !converts) {
				t.Errorf("%s has the security context %v", name, s)
			}
			for _, v := range volumes {
				if v.Secret != nil && (*v.Secret.DefaultMode&0o004 != 0) != (s.FSGroup == nil) {
					t.Errorf("%s has the fsGroup %v, and its volume %s the mode %o", name, s.FSGroup, v.Name, *v.Secret.DefaultMode)
				}
			}
		}
	}
}

func TestPods_OnlyVolumeServicesGetTheVolumeForImageConversion(t *testing.T) {
	c, f := full()
	c.Spec.Volume = &v1alpha1.VolumeSpec{ImageConversion: &v1alpha1.ImageConversionSpec{Size: resource.MustParse("200Gi"), StorageClassName: "local"}}
	for name, template := range templates(objects(c, f)) {
		got, want := "", ""
		for _, v := range template.Spec.Volumes {
			for _, m := range template.Spec.Containers[0].VolumeMounts {
				if v.Ephemeral != nil && m.Name == v.Name {
					claim := v.Ephemeral.VolumeClaimTemplate.Spec
					got = claim.Resources.Requests.Storage().String() + " " + *claim.StorageClassName + " " + m.MountPath
				}
			}
		}
		if strings.HasPrefix(name, "volume-") {
			want = "200Gi local /var/lib/cinder/conversion"
		}
		if got != want {
			t.Errorf("%s has the volume %q, want %q", name, got, want)
		}
	}
}

func TestAPI_SpreadsUnlessTheSpecPlacesIt(t *testing.T) {
	both := []string{corev1.LabelHostname, corev1.LabelTopologyZone}
	for name, tc := range map[string]struct {
		spec *v1alpha1.DeploymentSpec
		want []string
	}{
		"default":             {nil, both},
		"node affinity":       {&v1alpha1.DeploymentSpec{Affinity: &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{}}}, both},
		"own anti-affinity":   {&v1alpha1.DeploymentSpec{Affinity: &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{}}}, nil},
		"empty list of rules": {&v1alpha1.DeploymentSpec{TopologySpreadConstraints: []corev1.TopologySpreadConstraint{}}, nil},
	} {
		c, f := plain()
		c.Spec.API = &v1alpha1.APISpec{Deployment: tc.spec}
		var got []string
		if a := workload.API(c, f).Spec.Template.Spec.Affinity; a != nil {
			for _, term := range a.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution {
				got = append(got, term.PodAffinityTerm.TopologyKey)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: the pods spread over %v, want %v", name, got, tc.want)
		}
	}
}

func TestVPA_NeverLowersTheMemoryLimit(t *testing.T) {
	memory := func(amount string) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(amount)}
	}
	for name, tc := range map[string]struct {
		resources   *corev1.ResourceRequirements
		least, most corev1.ResourceList
		want        string
	}{
		"defaults":      {nil, nil, nil, "minAllowed:map[memory:2Gi]"},
		"higher bounds": {nil, memory("3Gi"), memory("4Gi"), "maxAllowed:map[memory:4Gi] minAllowed:map[memory:3Gi]"},
		"lower bounds":  {nil, memory("1Mi"), memory("1Gi"), "maxAllowed:map[memory:2Gi] minAllowed:map[memory:2Gi]"},
		"lower request": {&corev1.ResourceRequirements{Requests: memory("1Gi"), Limits: memory("3Gi")}, nil, nil, "minAllowed:map[memory:1Gi]"},
		"only a limit":  {&corev1.ResourceRequirements{Limits: memory("3Gi")}, nil, nil, "minAllowed:map[memory:3Gi]"},
		"no limit":      {&corev1.ResourceRequirements{Requests: memory("1Gi")}, nil, nil, "controlledValues:RequestsOnly"},
	} {
		c, f := nfs()
		c.Spec.Backup = &v1alpha1.BackupSpec{Deployment: &v1alpha1.DeploymentSpec{
			Resources: tc.resources, VerticalAutoscaling: &v1alpha1.VerticalAutoscalingSpec{MinAllowed: tc.least, MaxAllowed: tc.most},
		}}
		policies, _, _ := unstructured.NestedSlice(workload.VPAs(c, f)[0].Object, "spec", "resourcePolicy", "containerPolicies")
		if got := fmt.Sprint(policies[0]); got != "map[containerName:cinder-backup "+tc.want+"]" {
			t.Errorf("%s: the policy is %s, want %s", name, got, tc.want)
		}
	}
}
