// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// secretMode allows only the owner and the group to read a Secret. The process is in that group
// because of fsGroup.
const secretMode int32 = 0o440

// The names of the volumes.
const (
	volumeConfig          = "config"
	volumeSecretConfig    = "secret-config"
	volumeConversion      = "conversion"
	volumeScripts         = "scripts"
	volumeSchedulerConfig = "scheduler-config"
	volumeBackendConfig   = "backend-config"
	volumeVolumeConfig    = "volume-config"
	volumeBackupConfig    = "backup-config"
	volumeState           = "state"
	volumeTemp            = "tmp"
	volumeDatabaseTLS     = "db-tls"
	volumeLockServerTLS   = "lock-server-tls"
	volumeBrokerCA        = "rabbitmq-ca"
	volumeNotificationsCA = "notifications-ca"
	volumeAPICertificate  = "api-certificate"
	volumeKeystoneAdmin   = "keystone-admin"
)

// mounts collects the volumes of a pod and the mounts of its container. add creates both, so
// neither can be missing.
type mounts struct {
	volumes []corev1.Volume
	mounts  []corev1.VolumeMount
	// owners has the paths of the files and exports of backends.
	owners    map[string]pathOwner
	conflicts []Conflict
	env       []corev1.EnvVar
	// host is what each backend needs from the node.
	host []*v1alpha1.HostAccessSpec
}

func (m *mounts) add(name, path string, readOnly bool, source corev1.VolumeSource) {
	m.volumes = append(m.volumes, corev1.Volume{Name: name, VolumeSource: source})
	m.mounts = append(m.mounts, corev1.VolumeMount{Name: name, MountPath: path, ReadOnly: readOnly})
}

// serviceMounts returns the volumes and mounts that the pods of all services share.
func serviceMounts(c *v1alpha1.Cinder, f render.Facts) *mounts {
	m := podMounts(c, f, sharedKeys(f)...)
	m.addLockServerTLS(c.Spec.Coordination)
	return m
}

// podMounts returns the volumes and mounts of every pod. Without keys, it mounts the whole ConfigMap.
func podMounts(c *v1alpha1.Cinder, f render.Facts, keys ...corev1.KeyToPath) *mounts {
	m := &mounts{owners: map[string]pathOwner{}}
	m.add(volumeConfig, render.ConfigDir, true, configMap(f.ConfigMapName, keys...))
	secretConfig := emptyDir()
	if f.SecretConfigName != "" {
		secretConfig = secret(f.SecretConfigName)
	}
	m.add(volumeSecretConfig, render.SecretConfigDir, true, secretConfig)
	m.add(volumeState, render.StateDir, false, emptyDir())
	m.add(volumeTemp, render.TempDir, false, emptyDir())
	m.addDatabaseTLS(c)
	m.addBrokerCA(volumeBrokerCA, render.BrokerCADir, c.Spec.Messaging.TLS)
	if n := c.Spec.Notifications; n != nil {
		m.addBrokerCA(volumeNotificationsCA, render.NotificationsCADir, n.TLS)
	}
	return m
}

func (m *mounts) addBrokerCA(volume, dir string, tls *v1alpha1.MessagingTLSSpec) {
	if tls != nil {
		m.add(volume, dir, true, secret(tls.CABundleSecretRef.Name,
			corev1.KeyToPath{Key: tls.CABundleSecretRef.EffectiveKey(v1alpha1.DefaultCABundleKey), Path: "ca.crt"}))
	}
}

func (m *mounts) addDatabaseTLS(c *v1alpha1.Cinder) {
	tls := c.Spec.Database.TLS
	if !tls.Enabled() {
		return
	}
	m.addTLS(volumeDatabaseTLS, render.DatabaseTLSDir, tls.CABundleSecretRef, ptr.Deref(tls.ClientCertSecretRef, v1alpha1.SecretRefSpec{}).Name)
}

// MountsDatabaseTLS reports whether a pod has exactly the files of spec.database.tls.
func MountsDatabaseTLS(c *v1alpha1.Cinder, template corev1.PodTemplateSpec) bool {
	wanted := &mounts{}
	wanted.addDatabaseTLS(c)
	mounted := slices.DeleteFunc(slices.Clone(template.Spec.Volumes), func(v corev1.Volume) bool { return v.Name != volumeDatabaseTLS })
	return equality.Semantic.DeepEqual(mounted, wanted.volumes)
}

func (m *mounts) addLockServerTLS(spec *v1alpha1.CoordinationSpec) {
	if spec != nil && spec.TLS != nil {
		m.addTLS(volumeLockServerTLS, render.LockServerTLSDir, &spec.TLS.CABundleSecretRef, ptr.Deref(spec.TLS.ClientCertSecretRef, v1alpha1.SecretNameRefSpec{}).Name)
	}
}

// addTLS mounts a certificate authority and the Secret with a client's certificate. Both are optional.
func (m *mounts) addTLS(volume, dir string, ca *v1alpha1.SecretRefSpec, clientSecret string) {
	var sources []corev1.VolumeProjection
	if ca != nil {
		sources = append(sources, projectedSecret(ca.Name,
			corev1.KeyToPath{Key: ca.EffectiveKey(v1alpha1.DefaultCABundleKey), Path: "ca.crt"}))
	}
	if clientSecret != "" {
		sources = append(sources, projectedSecret(clientSecret, sameName("tls.crt"), sameName("tls.key")))
	}
	if len(sources) > 0 {
		m.add(volume, dir, true, projected(sources))
	}
}

// addImageConversion adds the volume on which a volume service downloads and converts images. Without that
// volume, the service gets the limit for the disk of its node, above which the kubelet would evict it.
func (m *mounts) addImageConversion(c *v1alpha1.Cinder) {
	if c.Spec.Volume == nil || c.Spec.Volume.ImageConversion == nil {
		m.env = append(m.env, fromResource("CINDER_SCRATCH_MIB", corev1.ResourceLimitsEphemeralStorage))
		return
	}
	spec := c.Spec.Volume.ImageConversion
	claim := corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: spec.Size}},
	}
	if spec.StorageClassName != "" {
		claim.StorageClassName = new(spec.StorageClassName)
	}
	m.add(volumeConversion, render.ConversionDir, false, corev1.VolumeSource{Ephemeral: &corev1.EphemeralVolumeSource{
		VolumeClaimTemplate: &corev1.PersistentVolumeClaimTemplate{Spec: claim},
	}})
}

// sharedKeys returns the keys of the ConfigMap that every service mounts, sorted. Only the
// scheduler mounts scheduler.conf.
func sharedKeys(f render.Facts) []corev1.KeyToPath {
	keys := slices.Clone(f.ConfigKeys)
	if len(keys) == 0 {
		keys = []string{render.KeyCinderConf}
	}
	slices.Sort(keys)
	var items []corev1.KeyToPath
	for _, key := range slices.Compact(keys) {
		if key != render.KeySchedulerConf {
			items = append(items, sameName(key))
		}
	}
	return items
}

// MountedConfig returns the name of the ConfigMap with the shared configuration that the pods of a
// Deployment mount, and the mounted keys. The operator keeps using this ConfigMap while it cannot
// render a new configuration. The name is empty if the pod template has no such volume.
func MountedConfig(template corev1.PodTemplateSpec) (name string, keys []string) {
	for _, volume := range template.Spec.Volumes {
		if volume.Name == volumeConfig && volume.ConfigMap != nil {
			for _, item := range volume.ConfigMap.Items {
				keys = append(keys, item.Key)
			}
			return volume.ConfigMap.Name, keys
		}
	}
	return "", nil
}

// MountedSecretConfig returns the name of the Secret with secret.conf that the pods of a Deployment
// mount, or an empty string.
func MountedSecretConfig(template corev1.PodTemplateSpec) string {
	return mountedSecret(template, volumeSecretConfig)
}

// MountedBackend returns the name of the backend's Secret that the pods of a volume service mount,
// or an empty string.
func MountedBackend(template corev1.PodTemplateSpec) string {
	return mountedSecret(template, volumeBackendConfig)
}

// MountedBackup returns the name of the backup target's Secret that the pods of the backup service
// mount, or an empty string.
func MountedBackup(template corev1.PodTemplateSpec) string {
	return mountedSecret(template, volumeBackupConfig)
}

// MountedAPICertificate returns the name of the Secret with the certificate that the pods of the API serve. It is
// empty if they serve plain HTTP.
func MountedAPICertificate(template corev1.PodTemplateSpec) string {
	return mountedSecret(template, volumeAPICertificate)
}

func mountedSecret(template corev1.PodTemplateSpec, volume string) string {
	for _, v := range template.Spec.Volumes {
		if v.Name == volume && v.Secret != nil {
			return v.Secret.SecretName
		}
	}
	return ""
}

func sameName(key string) corev1.KeyToPath { return corev1.KeyToPath{Key: key, Path: key} }

func configMap(name string, items ...corev1.KeyToPath) corev1.VolumeSource {
	return corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{
		Name:  name,
		Items: items,
	}}
}

func secret(name string, items ...corev1.KeyToPath) corev1.VolumeSource {
	return corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{
		SecretName: name, Items: items, DefaultMode: new(secretMode),
	}}
}

func projected(sources []corev1.VolumeProjection) corev1.VolumeSource {
	return corev1.VolumeSource{Projected: &corev1.ProjectedVolumeSource{
		Sources: sources, DefaultMode: new(secretMode),
	}}
}

func projectedSecret(name string, items ...corev1.KeyToPath) corev1.VolumeProjection {
	return corev1.VolumeProjection{Secret: &corev1.SecretProjection{
		Name: name, Items: items,
	}}
}

func emptyDir() corev1.VolumeSource {
	return corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}
}
