// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
)

const sectionNotifications = "oslo_messaging_notifications"

func setNotifications(doc *ini.Document, c *v1alpha1.Cinder) {
	if c.Spec.Notifications == nil {
		doc.Set(sectionNotifications, "driver", "noop")
		return
	}
	doc.Set(sectionNotifications, "driver", "messagingv2")
	// By default a service tries for ever. Three attempts reach each server of a usual cluster.
	doc.Set(sectionNotifications, "retry", "2")
}

// hasBrokerTLS reports whether one of the two buses has TLS.
func hasBrokerTLS(spec *v1alpha1.CinderSpec) bool {
	if spec.Notifications != nil && spec.Notifications.TLS != nil {
		return true
	}
	return spec.Messaging.TLS != nil
}

// NotificationsSecret renders the part of secret.conf with the URL of the bus for notifications. The options of
// [oslo_messaging_rabbit] apply to both buses, but a parameter of a URL overrides them.
func NotificationsSecret(spec *v1alpha1.NotificationsSpec, transportURL string) (string, error) {
	server, query, _ := strings.Cut(transportURL, "?")
	given, err := url.ParseQuery(query)
	if err != nil {
		return "", errors.New("the parameters of the URL are invalid")
	}
	queue := cmp.Or(spec.QueueType, v1alpha1.QueueQuorum)
	parameters := url.Values{}
	parameters.Set("rabbit_quorum_queue", strconv.FormatBool(queue == v1alpha1.QueueQuorum))
	parameters.Set("amqp_durable_queues", strconv.FormatBool(queue != v1alpha1.QueueClassic))
	parameters.Set("ssl", strconv.FormatBool(spec.TLS != nil))
	if spec.TLS != nil {
		parameters.Set("ssl_ca_file", render.NotificationsCAFile)
	}
	maps.Copy(parameters, given)
	doc := ini.New()
	doc.Set(sectionNotifications, "transport_url", server+"?"+parameters.Encode())
	return doc.Render()
}
