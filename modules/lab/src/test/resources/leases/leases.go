// A store with read leases (Gray and Cheriton, 1989). n1 keeps the data. The other nodes answer reads from their copy while they have
// a lease, and n1 acknowledges a write only when each of them has it, or has lost its lease.
//
// It has a planted bug: with -clock=wall, leases are measured by the wall clock.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"hash/crc32"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

const term = 200 * time.Millisecond

var (
	clock  = flag.String("clock", "monotonic", "monotonic or wall")
	id     = flag.String("id", "", "the name of this node")
	listen = flag.String("listen", "", "its address")
	nodes  = flag.String("nodes", "", "the addresses of all nodes")
	data   = flag.String("data", "", "its data directory")

	web = http.Client{Timeout: term / 4}

	lock      sync.Mutex
	values    = map[string]string{}
	isWriting bool                     // On n1: no lease is granted during a write.
	leases    = map[string]time.Time{} // On n1: when the lease of each node ends.
	expiry    time.Time                // On the others: when their lease ends.
	revoked   int                      // On the others: how often n1 has taken their lease back.

	writing sync.Mutex
	file    *os.File
)

func now() time.Time {
	if *clock == "wall" {
		return time.Now().Round(0) // This strips the monotonic reading.
	}
	return time.Now()
}

func checksum(key, value string) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(key+" "+value)))
}

func load() {
	path := filepath.Join(*data, "changes")
	text, _ := os.ReadFile(path)
	for _, line := range strings.SplitAfter(string(text), "\n") {
		fields := strings.Fields(line)
		if len(fields) == 3 && line == record(fields[0], fields[1]) {
			values[fields[0]] = fields[1]
		} else if line != "" {
			log.Fatalf("refusing a damaged record: %q", line)
		}
	}
	var err error
	if file, err = os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600); err != nil {
		log.Fatal(err)
	}
}

func record(key, value string) string {
	return key + " " + value + " " + checksum(key, value) + "\n"
}

func grant(response http.ResponseWriter, request *http.Request) {
	lock.Lock()
	defer lock.Unlock()
	if isWriting {
		response.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	leases[request.FormValue("node")] = now().Add(term)
	json.NewEncoder(response).Encode(values)
}

// Returns when the node has given its lease back, or the lease has ended.
func revoke(node string, end time.Time) {
	if !now().Before(end) {
		return
	}
	if response, err := web.Get("http://" + node + "/revoke"); err == nil {
		response.Body.Close()
		return
	}
	for now().Before(end) {
		time.Sleep(5 * time.Millisecond)
	}
}

func write(response http.ResponseWriter, request *http.Request, key string) {
	value, _ := io.ReadAll(request.Body)
	writing.Lock()
	defer writing.Unlock()
	if request.URL.Query().Has("was") && request.URL.Query().Get("was") != values[key] {
		response.WriteHeader(http.StatusConflict)
		return
	}
	lock.Lock()
	isWriting = true
	granted := leases
	leases = map[string]time.Time{}
	lock.Unlock()
	for node, end := range granted {
		revoke(node, end)
	}
	if _, err := file.WriteString(record(key, string(value))); err != nil {
		log.Fatal(err)
	}
	lock.Lock()
	values[key], isWriting = string(value), false
	lock.Unlock()
}

// A lease counts from the request, so it ends here before it does on n1.
func renew(primary, own string) {
	for ; ; time.Sleep(term / 10) {
		lock.Lock()
		asked, before := now(), revoked
		lock.Unlock()
		response, err := web.Get("http://" + primary + "/lease?node=" + own)
		if err != nil {
			continue
		}
		var granted map[string]string
		err = json.NewDecoder(response.Body).Decode(&granted)
		response.Body.Close()
		lock.Lock()
		if err == nil && revoked == before {
			values, expiry = granted, asked.Add(term)
		}
		lock.Unlock()
	}
}

func main() {
	flag.Parse()
	addresses := strings.Split(*nodes, ",")
	isPrimary := *id == "n1"
	toPrimary := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: addresses[0]})
	toPrimary.Transport = &http.Transport{DisableKeepAlives: true} // So that it never sends a request twice.
	if isPrimary {
		load()
		time.Sleep(term) // It has forgotten which leases it gave.
		http.HandleFunc("/lease", grant)
	} else {
		go renew(addresses[0], addresses[(*id)[1]-'1'])
	}
	http.HandleFunc("/revoke", func(http.ResponseWriter, *http.Request) {
		lock.Lock()
		defer lock.Unlock()
		expiry = time.Time{}
		revoked++
	})
	http.HandleFunc("/keys/", func(response http.ResponseWriter, request *http.Request) {
		key := strings.TrimPrefix(request.URL.Path, "/keys/")
		lock.Lock()
		value, exists := values[key]
		mayRead := isPrimary || now().Before(expiry)
		lock.Unlock()
		switch {
		case request.Method == http.MethodGet && mayRead && exists:
			io.WriteString(response, value)
		case request.Method == http.MethodGet && mayRead:
			response.WriteHeader(http.StatusNotFound)
		case isPrimary:
			write(response, request, key)
		default:
			toPrimary.ServeHTTP(response, request)
		}
	})
	log.Fatal(http.ListenAndServe(*listen, nil))
}
