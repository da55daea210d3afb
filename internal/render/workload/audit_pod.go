// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/pods"
)

// programDir begins the folder with the Python files of a program.
const programDir = "/etc/cinder-"

// The values of AuditRequest.Part.
const (
	AuditVolumes  = "volumes"
	AuditBackups  = "backups"
	AuditDatabase = "database"
)

// AuditMemory is the default memory limit of a pod of the audit.
const AuditMemory = "512Mi"

// AuditRequest is the task of a pod of the audit. Request in main.py explains the fields.
type AuditRequest struct {
	Part           string            `json:"part"`
	Backend        string            `json:"backend"`
	Backends       map[string]string `json:"backends"`
	MessageFile    string            `json:"message_file"`
	Port           int32             `json:"port"`
	TokenSHA256    string            `json:"token_sha256"`
	Stopped        bool              `json:"stopped"`
	Moves          Move              `json:"moves"`
	ReportInterval int64             `json:"report_interval,omitempty"`
	// Target says which backups the part AuditBackups looks at.
	Target AuditTarget `json:"target,omitzero"`
	// Targets are all that have a service. The part AuditDatabase counts the other backups.
	Targets []AuditTarget `json:"targets,omitempty"`
	// Early marks a data check that begins before the Cinder's turn. The pod does not need to know that.
	Early bool `json:"-"`
	// Former is a pod with the TLS files of the database that the Cinder leaves.
	Former *corev1.PodSpec `json:"-"`
}

// AuditTarget is a backup target. Target in rows.py explains the fields.
type AuditTarget struct {
	Zone    string `json:"zone"`
	Label   string `json:"label"`
	Removed bool   `json:"removed"`
}

// AuditTargetOf returns the target of a zone.
func AuditTargetOf(zone string) AuditTarget {
	return AuditTarget{Zone: zone, Label: render.ZoneLabel(zone)}
}

// BackendsByService returns the names of the backends by the host of their first replica, and by their cluster.
func BackendsByService(backends []v1alpha1.CinderBackend) map[string]string {
	byService := map[string]string{}
	for i := range backends {
		b := &backends[i]
		byService[b.ServiceHost()] = b.Name
		if names := b.EffectiveNames(); names.Cluster != "" {
			byService[names.Cluster+"@"+names.Section] = b.Name
		}
	}
	return byService
}

// ownExports begins the names of the volumes with the NFS exports that a part reads. A service also mounts those
// of other backends, and the pod would not start while one of them is down.
var ownExports = map[string]string{AuditVolumes: "export-", AuditBackups: "backup-export-"}

// AuditPod returns the pod that checks a part. It has the image, the configuration, the credentials and the nodes
// of the service, and the other settings of Jobs. It has no access to its node, and cannot write to an export.
func AuditPod(c *v1alpha1.Cinder, service *appsv1.Deployment, task AuditRequest, memory resource.Quantity) (*corev1.PodTemplateSpec, error) {
	template := service.Spec.Template.DeepCopy()
	pod, settings := &template.Spec, c.Spec.EffectiveJob()
	own := OwnContainer(pod)

	task.MessageFile, task.Port = corev1.TerminationMessagePathDefault, render.APIPort
	container := corev1.Container{
		Name: ContainerJob, Image: own.Image, ImagePullPolicy: own.ImagePullPolicy,
		Command: append([]string{"python3", "-m", "storage_audit"}, configArguments(own.Command)...),
		Env: withVariables(own.Env, JSONVariable("AUDIT_REQUEST", task),
			corev1.EnvVar{Name: "PYTHONPATH", Value: programDir + "audit"}, corev1.EnvVar{Name: "MALLOC_ARENA_MAX", Value: "2"}),
		EnvFrom:   own.EnvFrom,
		Resources: withMemory(settings.Resources, memory),
		// The pod is ready while it serves a long report.
		ReadinessProbe: &corev1.Probe{
			TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(render.APIPort)}, PeriodSeconds: 2,
		},
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), RunAsNonRoot: new(true),
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
		// The log of a crash could quote a credential.
		TerminationMessagePolicy: corev1.TerminationMessageReadFile,
	}
	pod.Volumes, container.VolumeMounts = neededVolumes(pod.Volumes, own.VolumeMounts, ownExports[task.Part])
	pod.Containers, pod.InitContainers, pod.ReadinessGates = []corev1.Container{container}, nil, nil
	pod.RestartPolicy, pod.TerminationGracePeriodSeconds = corev1.RestartPolicyNever, new(int64(5))
	pod.PriorityClassName = settings.PriorityClassName
	if pod.HostNetwork {
		pod.DNSPolicy = corev1.DNSClusterFirst
	}
	pod.HostNetwork, pod.HostPID = false, false
	// The rules that keep the pods of a service apart would also keep this pod away from them.
	pod.TopologySpreadConstraints = nil
	if pod.Affinity != nil {
		pod.Affinity = &corev1.Affinity{NodeAffinity: pod.Affinity.NodeAffinity}
	}

	// The template has the values for all pods already, overridden by those of the service and of its backend. Those of
	// spec.jobs come last, because they keep out a sidecar with which the Job would never end.
	jobs := (&v1alpha1.CinderSpec{Jobs: c.Spec.Jobs}).EffectivePodMetadata(v1alpha1.ComponentJob)
	template.Labels, template.Annotations = labels.Merge(template.Labels, jobs.PodLabels), labels.Merge(template.Annotations, jobs.PodAnnotations)
	files, err := AuditProgram()
	if err != nil {
		return nil, fmt.Errorf("read the program of the audit: %w", err)
	}
	addProgram(template, "audit", files)
	return template, nil
}

// WithConfigOf returns a copy of a service that mounts the cinder.conf and the secret.conf of another one.
func WithConfigOf(service, other *appsv1.Deployment) *appsv1.Deployment {
	service = service.DeepCopy()
	own := service.Spec.Template.Spec.Volumes
	for _, volume := range other.Spec.Template.Spec.Volumes {
		isShared := volume.Name == volumeConfig || volume.Name == volumeSecretConfig
		if i := slices.IndexFunc(own, func(v corev1.Volume) bool { return v.Name == volume.Name }); isShared && i >= 0 {
			own[i] = *volume.DeepCopy()
		}
	}
	return service
}

// configArguments returns the arguments of a service that name its configuration.
func configArguments(command []string) (arguments []string) {
	for i := 1; i < len(command); i++ {
		flag, path := command[i-1], command[i]
		isConfig := flag == "--config-file" || flag == "--config-dir"
		if isConfig && !isProgram(path) {
			arguments = append(arguments, flag, path)
		}
	}
	return arguments
}

// isProgram reports whether a path belongs to the scripts of a service, or to its commands for the node.
func isProgram(path string) bool {
	return strings.HasPrefix(path, render.ScriptsDir) || path == render.HostCommandsDir
}

func withVariables(env []corev1.EnvVar, added ...corev1.EnvVar) []corev1.EnvVar {
	for _, variable := range added {
		env = append(slices.DeleteFunc(env, func(e corev1.EnvVar) bool { return e.Name == variable.Name }), variable)
	}
	return env
}

func withMemory(ofJobs corev1.ResourceRequirements, limit resource.Quantity) corev1.ResourceRequirements {
	resources := corev1.ResourceRequirements{Limits: corev1.ResourceList{}, Requests: corev1.ResourceList{}}
	maps.Copy(resources.Limits, ofJobs.Limits)
	maps.Copy(resources.Requests, ofJobs.Requests)
	resources.Limits[corev1.ResourceMemory], resources.Requests[corev1.ResourceMemory] = limit, resource.MustParse("128Mi")
	return resources
}

// neededVolumes keeps the configuration, the credentials, the temporary folders, and the exports with a prefix.
func neededVolumes(all []corev1.Volume, mounts []corev1.VolumeMount, exports string) (volumes []corev1.Volume, kept []corev1.VolumeMount) {
	for _, v := range all {
		own := slices.DeleteFunc(slices.Clone(mounts), func(m corev1.VolumeMount) bool { return m.Name != v.Name })
		isNFS := v.CSI != nil && v.CSI.Driver == NFSDriver
		isExport := isNFS && exports != "" && strings.HasPrefix(v.Name, exports)
		isFiles := v.ConfigMap != nil || v.Secret != nil || v.Projected != nil || v.DownwardAPI != nil || v.EmptyDir != nil
		needed := isExport || isFiles
		if !needed || len(own) == 0 || isProgram(own[0].MountPath) {
			continue
		}
		if isExport {
			// This also keeps the kubelet from giving the files the fsGroup.
			v.CSI.ReadOnly = new(true)
			for i := range own {
				own[i].ReadOnly = true
			}
		}
		volumes, kept = append(volumes, v), append(kept, own...)
	}
	return volumes, kept
}

// addProgram mounts files from annotations. Unlike a ConfigMap, they exist before the pod starts, and never outlive it.
func addProgram(template *corev1.PodTemplateSpec, program string, files map[string]string) {
	source := &corev1.DownwardAPIVolumeSource{}
	for _, path := range slices.Sorted(maps.Keys(files)) {
		key := "cinder.c5c3.io/" + program + "." + strings.ReplaceAll(path, "/", ".")
		metav1.SetMetaDataAnnotation(&template.ObjectMeta, key, files[path])
		source.Items = append(source.Items, corev1.DownwardAPIVolumeFile{
			Path: path, FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.annotations['" + key + "']"},
		})
	}
	name := program + "-program"
	pod := &template.Spec
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, DownwardAPI: source})
	pod.Containers[0].VolumeMounts = append(pod.Containers[0].VolumeMounts, corev1.VolumeMount{Name: name, MountPath: programDir + program, ReadOnly: true})
}

// AuditProgram returns the files of the program by their path below its folder.
func AuditProgram() (map[string]string, error) {
	paths, err := fs.Glob(pods.Audit, "*/*/*.py")
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for _, path := range paths {
		content, err := pods.Audit.ReadFile(path)
		if err != nil {
			return nil, err
		}
		_, below, _ := strings.Cut(path, "/")
		files[below] = string(content)
	}
	return files, nil
}
