// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command script-keys prints the keys of the scripts of the pods in its argument.
// It must compile in the working tree and in the newest release.
package main

import (
	"encoding/json"
	"log"
	"os"

	"c5c3.io/cinder-operator/internal/render/scripts"
)

func main() {
	var pods map[string]scripts.Pod
	if err := json.Unmarshal([]byte(os.Args[1]), &pods); err != nil {
		log.Fatal(err)
	}
	keys := map[string][]string{}
	for name, pod := range pods {
		for _, path := range pod.Paths() {
			keys[name] = append(keys[name], scripts.Keys()[path])
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(keys); err != nil {
		log.Fatal(err)
	}
}
