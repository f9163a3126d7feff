// Connects Ordeal to your system. It reads operations from standard input and writes their results to standard output, one
// JSON object per line. One process serves all clients of a run. It may answer operations in any order.
//
//	{"id":7,"lane":3,"node":"127.0.0.1:20002","name":"n2","f":"write","key":"x","value":"5"}
//	{"id":7,"type":"ok"}
//
// The type of a result is "ok" if the operation succeeded, "fail" if it certainly had no effect and never will have one, and
// "info" if that is unknown, for example after a timeout.
// Never retry an operation: Ordeal would see one operation where there were two. Print logs to standard error.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"sync"
	"syscall"
	"time"
)

type operation struct {
	ID    int64           `json:"id"`
	Lane  int64           `json:"lane"`
	Node  string          `json:"node"`
	F     string          `json:"f"`
	Key   *string         `json:"key"`
	Value json.RawMessage `json:"value"`
}

type outcome map[string]any

var web = http.Client{Timeout: 2 * time.Second}

// Sends a request to a node. Change this for your system. A refused connection means that the operation had no effect.
func ask(o operation) outcome {
	request := map[string]any{"f": o.F, "key": o.Key}
	if o.Value != nil {
		request["value"] = o.Value
	}
	body, _ := json.Marshal(request)
	response, err := web.Post("http://"+o.Node+"/", "application/json", bytes.NewReader(body))
	if errors.Is(err, syscall.ECONNREFUSED) {
		return outcome{"type": "fail", "error": err.Error()}
	}
	if err != nil {
		return outcome{"type": "info", "error": err.Error()}
	}
	defer response.Body.Close()
	var said outcome
	if err := json.NewDecoder(response.Body).Decode(&said); err != nil {
		return outcome{"type": "info", "error": err.Error()}
	}
	return said
}

// Carries out one operation. The value of a cas is a pair: the expected value (null: the key is absent) and the new value.
func carryOut(o operation) outcome {
	switch o.F {
	case "setup": // comes first, and again until it succeeds: for example, create a table
		return outcome{"type": "ok"}
	case "close": // the client of this lane has ended: close its connection, if it has one
		return outcome{"type": "ok"}
	case "read", "write", "cas": // if a cas finds another value than the expected one, answer {"type": "fail", "observed": true}
		return ask(o)
	}
	return outcome{"type": "fail", "error": "this client has no " + o.F}
}

func main() {
	var printing sync.Mutex
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var o operation
		if err := json.Unmarshal(lines.Bytes(), &o); err != nil {
			fmt.Fprintln(os.Stderr, err)
			continue
		}
		go func() {
			said := carryOut(o)
			said["id"] = o.ID
			line, _ := json.Marshal(said)
			printing.Lock()
			defer printing.Unlock()
			fmt.Println(string(line))
		}()
	}
}
