// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package leaks finds credentials in a text that people without access to Secrets can
// read: as they stand, encoded, or as a digest with which a password can be guessed.
package leaks

import (
	"crypto"
	_ "crypto/md5"  //nolint:gosec // a digest that is looked for; each of these imports makes some available
	_ "crypto/sha1" //nolint:gosec // as above
	_ "crypto/sha256"
	_ "crypto/sha3"
	_ "crypto/sha512"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/internal/redact"
)

// Names carry the first 8 or more digits of a digest. Longer pieces are found inside of
// other text as well.
const (
	shortest = 8
	window   = 16
)

// Finder finds a set of credentials.
type Finder struct {
	// quotes maps each form of a credential to its name.
	quotes map[string]string
	// digests maps the beginnings of each digest to what is known of it.
	digests map[string]digest
}

// digest is one in hex, with what it is of. One that is known in base64 has no digits.
type digest struct{ digits, of string }

// New returns a Finder of credentials, which the map has by name.
func New(credentials map[string]string) *Finder {
	f := &Finder{quotes: map[string]string{}, digests: map[string]digest{}}
	for name, value := range credentials {
		for _, form := range redact.Forms(value) {
			f.quotes[form] = name
		}
		f.Derive(name, value)
	}
	return f
}

// Derive makes the Finder look for the digests of texts that are made from credentials.
// The credentials themselves need no such call: New looks for them.
func (f *Finder) Derive(name string, texts ...string) {
	for _, text := range texts {
		// A length in front keeps two lists of texts apart.
		withLength := string(binary.LittleEndian.AppendUint64(nil, uint64(len(text)))) + text
		for _, input := range []string{text, text + "\n", withLength} {
			for h := crypto.MD4; h <= crypto.BLAKE2b_512; h++ {
				if !h.Available() {
					continue
				}
				sum := h.New()
				sum.Write([]byte(input))
				f.addDigest(sum.Sum(nil), fmt.Sprintf("%s of %s", h, name))
			}
		}
	}
}

func (f *Finder) addDigest(sum []byte, of string) {
	inHex := hex.EncodeToString(sum)
	for beginning, digits := range map[string]string{
		inHex[:shortest]: inHex, inHex[:window]: inHex,
		base64.StdEncoding.EncodeToString(sum)[:window]: "", base64.URLEncoding.EncodeToString(sum)[:window]: "",
	} {
		if _, known := f.digests[beginning]; !known {
			f.digests[beginning] = digest{digits, of}
		}
	}
}

// DeriveSecrets makes the Finder look for the digests of Secrets that hold a credential:
// of each value, and of the whole content.
func (f *Finder) DeriveSecrets(list []corev1.Secret) error {
	for i := range list {
		s := &list[i]
		name := fmt.Sprintf("Secret %s/%s", s.Namespace, s.Name)
		holds := false
		for key, value := range s.Data {
			if len(f.quoted(string(value))) > 0 {
				holds = true
				f.Derive(name+", "+key, string(value), strings.TrimSpace(string(value)), strings.ReplaceAll(string(value), `\$`, "$"))
			}
		}
		if !holds {
			continue
		}
		for _, content := range []any{s.Data, struct {
			Kind, Type string
			Text       map[string]string
			Data       map[string][]byte
		}{"Secret", string(s.Type), nil, s.Data}} {
			text, err := json.Marshal(content)
			if err != nil {
				return fmt.Errorf("write the content of %s: %w", name, err)
			}
			f.Derive(name, string(text))
		}
	}
	return nil
}

// Find names the credentials that a text reveals, sorted.
func (f *Finder) Find(text string) []string {
	found := f.quoted(text)
	for run := range strings.FieldsFuncSeq(text, without(base64Characters)) {
		for i := range max(0, len(run)-window+1) {
			if d, ok := f.digests[run[i:i+window]]; ok {
				found = append(found, d.of)
			}
		}
	}
	for digits := range strings.FieldsFuncSeq(text, without(hexCharacters)) {
		if len(digits) < shortest || len(digits) >= window {
			continue
		}
		if d, ok := f.digests[digits[:shortest]]; ok && strings.HasPrefix(d.digits, digits) && !isNumberOrUID(text, digits) {
			found = append(found, fmt.Sprintf("%s, cut to %d digits", d.of, len(digits)))
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

const (
	hexCharacters    = "0123456789abcdef"
	base64Characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_"
)

func without(characters string) func(rune) bool {
	var in [128]bool
	for _, c := range characters {
		in[c] = true
	}
	return func(c rune) bool { return c >= 128 || !in[c] }
}

var uid = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// isNumberOrUID tells whether a text has the digits for another reason: there are so many
// numbers and UIDs that one of them begins like a digest now and then.
func isNumberOrUID(text, digits string) bool {
	return strings.Trim(digits, "0123456789") == "" || !strings.Contains(uid.ReplaceAllString(text, ""), digits)
}

func (f *Finder) quoted(text string) []string {
	var found []string
	for form, name := range f.quotes {
		if strings.Contains(text, form) {
			found = append(found, name)
		}
	}
	return found
}
