//go:build faketime && labcrypto

// Makes crypto/rand repeatable. It is slow to compile, so only labs that import it get this file.

package labrpc

import (
	crypto "crypto/rand"
	"math/rand"
)

type seededReader struct{}

func (seededReader) Read(data []byte) (int, error) { return rand.Read(data) }

func init() { crypto.Reader = seededReader{} }
