// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"fmt"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
	"c5c3.io/cinder-operator/internal/render/urls"
)

// placeholderConnection replaces the database URL in cinder.conf, because a ConfigMap must not
// contain a credential. The environment of the pods contains the real URL and overrides this value.
const placeholderConnection = "mysql+pymysql://placeholder"

// sessionVariables are set in the first statement of every session.
var sessionVariables = []struct{ name, value string }{
	// With snapshot isolation, MariaDB refuses to lock a row that has changed since the transaction began.
	// Cinder does not retry then, and its quotas count deleted volumes.
	{"innodb_snapshot_isolation", "OFF"},
	// The services can use different members of Galera, also after a switchover. Without this bit, a service can get
	// a message before its member has the sender's rows. It then reads old rows, or its transaction is aborted.
	{"wsrep_sync_wait", "@@wsrep_sync_wait | 1"},
}

// The seconds after which the server ends an idle transaction. That of a lost node or connection would lock
// the quota of a project for hours. Replicas go on without the node, and so need the lock sooner.
// A shorter limit of the server stays.
const idleLimit, idleLimitOfReplicas = 300, 30

// firstStatement begins a session. Only MariaDB runs the content of such a comment, from the version in it.
//
// The version does not tell whether a server has a variable: that depends on its patch release and its build.
// So the statement looks each one up. Its syntax is valid in every SQL mode.
//
// MaxScale skips these comments. It repeats a statement on the next primary only if the remaining text is a SET.
func firstStatement(idleSeconds int) string {
	steps := []string{fmt.Sprintf("IF @@idle_transaction_timeout NOT BETWEEN 1 AND %[1]d THEN SET SESSION idle_transaction_timeout = %[1]d; END IF", idleSeconds)}
	for _, v := range sessionVariables {
		steps = append(steps, fmt.Sprintf("IF EXISTS (SELECT 1 FROM information_schema.session_variables WHERE variable_name = '%[1]s') "+
			"THEN EXECUTE IMMEDIATE 'SET SESSION %[1]s = %[2]s'; END IF", v.name, v.value))
	}
	return "/*M!100300 IF TRUE THEN " + strings.Join(steps, "; ") + "; */ " + harmlessSet + " /*M!100300 ; END IF */"
}

// harmlessSet sets a variable that every server has to its default. ProxySQL knows the variable too: after an unknown one,
// it would bind the session to one group of servers.
const harmlessSet = "SET sql_auto_is_null = 0"

const (
	sectionDatabase = "database"
	// optionParameters has parameters that oslo.db adds to the URL.
	optionParameters = "connection_parameters"
	// initCommand starts the parameter with the statement that PyMySQL runs after it connects.
	initCommand = "init_command="
)

// setDatabase sets the options of [database]. It leaves out those that extraConfig may set without
// harm, so that they are not reported as overridden.
func setDatabase(doc *ini.Document, c *v1alpha1.Cinder) {
	doc.Set(sectionDatabase, "connection", placeholderConnection)
	if own, set := render.DatabaseOptions(c)[optionParameters]; !set || hasInitCommand(own) {
		doc.Set(sectionDatabase, optionParameters, sessionSetup(&c.Spec))
	}
	if !render.UserSizesPool(c) {
		doc.Set(sectionDatabase, "max_pool_size", strconv.Itoa(render.PoolSize))
		doc.Set(sectionDatabase, "max_overflow", strconv.Itoa(render.PoolOverflow))
	}
}

// withSessionSetup returns the value to render for an option of extraConfig. It adds the operator's
// first statement to the user's connection parameters, unless they have one: PyMySQL takes only one.
func withSessionSetup(spec *v1alpha1.CinderSpec, section, option, value string) string {
	isParameters := section == sectionDatabase && option == optionParameters
	if !isParameters || hasInitCommand(value) || ini.HasControl(value) {
		return value
	}
	return strings.TrimPrefix(v1alpha1.Unquote(value)+"&", "&") + sessionSetup(spec)
}

// sessionSetup returns the parameter with the first statement.
func sessionSetup(spec *v1alpha1.CinderSpec) string {
	if spec.Coordination != nil {
		return initCommand + urls.Encode(firstStatement(idleLimitOfReplicas))
	}
	return initCommand + urls.Encode(firstStatement(idleLimit))
}

func hasInitCommand(parameters string) bool {
	return strings.Contains("&"+v1alpha1.Unquote(parameters), "&"+initCommand)
}
