// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"
)

// maxCABundle is the maximum size of a CA bundle in bytes. The bundle shares a ConfigMap of at most
// 1 MiB with the other files. All public authorities together take less than half of this size.
const maxCABundle = 512 << 10

// Certificates returns the certificates of a PEM file, and nothing else of it. The result may go into
// a ConfigMap, and the file may also contain a private key. The error never quotes the file.
func Certificates(file string) (string, error) {
	if len(file) > maxCABundle {
		return "", fmt.Errorf("it is larger than %d KiB; remove the certificates that Cinder does not need", maxCABundle>>10)
	}
	// Editors and YAML add a byte order mark and indentation, which a PEM reader does not accept.
	var lines []string
	for line := range strings.Lines(strings.ReplaceAll(file, "\ufeff", "")) {
		lines = append(lines, strings.TrimSpace(line))
	}
	var bundle []byte
	certificates := 0
	for block, rest := pem.Decode([]byte(strings.Join(lines, "\n"))); block != nil; block, rest = pem.Decode(rest) {
		// OpenSSL refuses the whole file if one certificate has lost a line. The package x509 would also
		// refuse some old authorities, so only the length is checked.
		if extra, err := asn1.Unmarshal(block.Bytes, &asn1.RawValue{}); block.Type == "CERTIFICATE" && err == nil && len(extra) == 0 {
			bundle = append(bundle, pem.EncodeToMemory(&pem.Block{Type: block.Type, Bytes: block.Bytes})...)
			certificates++
		}
	}
	switch {
	case certificates < strings.Count(file, "-----BEGIN CERTIFICATE-----"):
		return "", errors.New("one of its certificates is damaged; copy it again, with its line breaks")
	case certificates == 0:
		return "", errors.New("it contains no certificate; write them in PEM format, which starts with -----BEGIN CERTIFICATE-----")
	}
	return string(bundle), nil
}
