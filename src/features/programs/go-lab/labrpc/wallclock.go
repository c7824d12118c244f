//go:build !faketime

// The driver for an unchanged Go runtime: real time, and a file in the node's folder.

package labrpc

import (
	"encoding/json"
	"math/rand"
	"os"
	"time"
)

const diskFile = "persister.json"

func prepare() {
	lastCall = time.Now().UnixNano() / 1000
	rand.Seed(lastCall + int64(os.Getpid()))
}

func drive() {
	go func() {
		for range time.Tick(5 * time.Millisecond) {
			reportRole()
			locked(save)
		}
	}()
	for m := initial; ; m = receive() {
		go handle(m)
	}
}

func emit(dest string, body interface{}) {
	check("printing", stdout.Encode(object{"src": initial.Body.NodeID, "dest": dest, "body": body}))
}

func readDisk() (stored disk) {
	if data, err := os.ReadFile(diskFile); !os.IsNotExist(err) {
		check("reading the saved state", err)
		check("reading the saved state", json.Unmarshal(data, &stored))
	}
	return stored
}

// A crash kills only the process, so a rename is durable enough.
func writeDisk(now disk) {
	data, _ := json.Marshal(now)
	check("saving", os.WriteFile(diskFile+".new", data, 0o600))
	check("saving", os.Rename(diskFile+".new", diskFile))
}
