// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import "testing"

func TestMaxConnections_FollowsTheConfiguration(t *testing.T) {
	t.Parallel()
	const unknown = -1
	for name, c := range map[string]struct {
		myCnf string
		args  []string
		want  int64
	}{
		"the default":             {want: 151},
		"an option":               {myCnf: "[mariadb]\nmax_connections=500\n", want: 500},
		"another spelling":        {myCnf: "[MySQLd]\r\n  loose-max-connections = \"40\" # few\r\n", want: 40},
		"the last one wins":       {myCnf: "[server]\nmax_connections=1\n[galera]\nmax_connections=2", want: 2},
		"an argument wins":        {myCnf: "[mariadb]\nmax_connections=500", args: []string{"--verbose", "--max-connections=30"}, want: 30},
		"a comment":               {myCnf: "[mariadb]\n# max_connections=500", want: 151},
		"the group of a client":   {myCnf: "[mariadb-dump]\nmax_connections=500", want: 151},
		"similar options":         {myCnf: "[mariadb]\nextra_max_connections=5\nmax_connections_x=5\nmax_user_connections=5", want: 151},
		"an included file":        {myCnf: "[mariadb]\nmax_connections=5\n!includedir /etc/more", want: unknown},
		"a suffix":                {myCnf: "[mariadb]\nmax_connections=1K", want: unknown},
		"a value that comes next": {args: []string{"--max-connections", "500"}, want: unknown},
	} {
		got, known := maxConnections(c.myCnf, c.args)
		if !known {
			got = unknown
		}
		if got != c.want {
			t.Errorf("%s: %d connections, want %d", name, got, c.want)
		}
	}
}

func TestExceededLimit_NamesTheLowerLimit(t *testing.T) {
	t.Parallel()
	for message, want := range map[string]string{
		"max_connections=48 max_user_connections=0\n":   "",
		"max_connections=47 max_user_connections=0\n":   "max_connections",
		"max_connections=151 max_user_connections=47\n": "max_user_connections",
		"max_connections=20 max_user_connections=30\n":  "max_connections",
		"": "",
	} {
		if got, _ := exceededLimit(message, 48); got != want {
			t.Errorf("%q exceeds %q, want %q", message, got, want)
		}
	}
}
