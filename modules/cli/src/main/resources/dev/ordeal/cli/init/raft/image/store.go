// A key-value store on HashiCorp's Raft library. Followers redirect requests to the leader.
//
//	GET  /keys/KEY                      reads a value
//	PUT  /keys/KEY[?was=OLD]            writes the body, if the key has the value OLD (empty: no value)
//	POST /join?id=ID&peer=ADDRESS       adds a voter, or gives a learner its vote
//	POST /remove?id=ID                  removes a member
//	POST /demote?id=ID                  turns a voter into a learner
//	POST /transfer?id=ID&peer=ADDRESS   makes a voter the leader
//	GET  /voters, /learners             list the IDs of the members
//	GET  /status                        names the leader
package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"io"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

var (
	id         = flag.String("id", "", "the address to which other nodes redirect clients; also the node's Raft ID")
	listen     = flag.String("listen", ":8000", "the address to listen on for clients")
	peer       = flag.String("peer", "", "the address to listen on for other nodes, and to advertise to them")
	data       = flag.String("data", "data", "the data directory")
	bootstrap  = flag.Bool("bootstrap", false, "start a new cluster with this node as its only member")
	localReads = flag.Bool("local-reads", false, "answer reads from the local state, which may lag")
	earlyAck   = flag.Bool("early-ack", false, "a bug: acknowledge writes before they are committed")

	logEntries     = flag.Uint64("log-entries", 8192, "take a snapshot after this many entries, and keep as many in the log")
	batchEntries   = flag.Int("batch-entries", 64, "send at most this many entries in one message")
	fastHeartbeats = flag.Bool("fast-heartbeats", false, "a bug of the library: handle heartbeats beside the main loop")
	earlyUnlock    = flag.Bool("early-unlock", false, "a bug: release the buffer of commands before its content is copied")
)

const timeout = time.Second

type command struct {
	Op, Key, Value, Was string
}

// commands is the buffer in which all requests encode their commands.
var commands struct {
	sync.Mutex
	bytes.Buffer
}

func encode(c command) []byte {
	commands.Lock()
	commands.Reset()
	check(json.NewEncoder(&commands).Encode(c))
	entry := commands.Bytes()
	if *earlyUnlock {
		commands.Unlock()
	} else {
		defer commands.Unlock()
	}
	return append([]byte(nil), entry...)
}

type response struct {
	status int
	body   string
}

type handler func(http.ResponseWriter, *http.Request) response

// machine is the replicated state. Applied numbers its writes without gaps, unlike the index of Raft's log.
type machine struct {
	lock    sync.Mutex
	Applied uint64
	Values  map[string]string
}

func (m *machine) Apply(entry *raft.Log) interface{} {
	var c command
	check(json.Unmarshal(entry.Data, &c))
	if c.Op == "read" {
		return m.read(c.Key)
	}
	m.lock.Lock()
	defer m.lock.Unlock()
	if c.Op == "cas" && m.Values[c.Key] != c.Was {
		return response{http.StatusConflict, "the key has another value"}
	}
	m.Values[c.Key] = c.Value
	m.Applied++
	log.Printf("applied %d: %s=%s", m.Applied, c.Key, c.Value)
	return response{http.StatusOK, ""}
}

func (m *machine) read(key string) response {
	m.lock.Lock()
	defer m.lock.Unlock()
	if value, found := m.Values[key]; found {
		return response{http.StatusOK, value}
	}
	return response{http.StatusNotFound, "no such key"}
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	state, err := json.Marshal(m)
	return snapshot(state), err
}

func (m *machine) Restore(state io.ReadCloser) error {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.Values = map[string]string{}
	return json.NewDecoder(state).Decode(m)
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

func (s snapshot) Release() {}

type server struct {
	raft    *raft.Raft
	machine *machine
}

func (s server) keys(w http.ResponseWriter, r *http.Request) response {
	c := command{Op: "read", Key: strings.TrimPrefix(r.URL.Path, "/keys/")}
	if r.Method == http.MethodPut {
		value, err := io.ReadAll(r.Body)
		if err != nil {
			return response{http.StatusBadRequest, err.Error()}
		}
		c.Op, c.Value = "write", string(value)
		if query := r.URL.Query(); query.Has("was") {
			c.Op, c.Was = "cas", query.Get("was")
		}
	}
	if c.Op == "read" && *localReads {
		return s.machine.read(c.Key)
	}
	if s.raft.State() != raft.Leader {
		return s.redirect(w, r)
	}
	commit := s.raft.Apply(encode(c), timeout)
	if c.Op == "write" && *earlyAck {
		return response{http.StatusOK, ""}
	}
	if err := commit.Error(); err != nil {
		// Not 503, which promises that nothing happened: the next leader may still commit the entry.
		return response{http.StatusInternalServerError, err.Error()}
	}
	return commit.Response().(response)
}

func (s server) redirect(w http.ResponseWriter, r *http.Request) response {
	if members := s.raft.GetConfiguration(); members.Error() == nil {
		for _, member := range members.Configuration().Servers {
			if member.Address == s.raft.Leader() {
				w.Header().Set("Location", "http://"+string(member.ID)+r.URL.RequestURI())
				return response{http.StatusTemporaryRedirect, ""}
			}
		}
	}
	return response{http.StatusServiceUnavailable, "no leader"}
}

// administer makes a handler that begins a change of the members or the leader, and answers when that is done.
func administer(change func(id raft.ServerID, peer raft.ServerAddress) raft.Future) handler {
	return func(w http.ResponseWriter, r *http.Request) response {
		done := change(raft.ServerID(r.FormValue("id")), raft.ServerAddress(r.FormValue("peer")))
		if err := done.Error(); err != nil {
			return response{http.StatusInternalServerError, err.Error()}
		}
		return response{http.StatusOK, ""}
	}
}

func (s server) join(id raft.ServerID, peer raft.ServerAddress) raft.Future {
	return s.raft.AddVoter(id, peer, 0, timeout)
}

func (s server) remove(id raft.ServerID, _ raft.ServerAddress) raft.Future {
	return s.raft.RemoveServer(id, 0, timeout)
}

func (s server) demote(id raft.ServerID, _ raft.ServerAddress) raft.Future {
	return s.raft.DemoteVoter(id, 0, timeout)
}

// transfer makes a handler that transfers the leadership. If that has timed out, it refuses the same node for the rest of
// the term. A second attempt can block the library for good, and this node would then refuse every request whenever it
// leads: github.com/hashicorp/raft/issues/696.
func (s server) transfer() handler {
	var lock sync.Mutex
	termOfTimeout := map[string]string{}
	return func(w http.ResponseWriter, r *http.Request) response {
		if !lock.TryLock() {
			return response{http.StatusConflict, "another transfer is in progress"}
		}
		defer lock.Unlock()
		target := r.FormValue("id")
		if termOfTimeout[target] == s.raft.Stats()["term"] {
			return response{http.StatusConflict, "a transfer to this node has timed out in this term"}
		}
		answer := administer(s.raft.LeadershipTransferToServer)(w, r)
		if answer.body == "leadership transfer timeout" {
			termOfTimeout[target] = s.raft.Stats()["term"]
		}
		return answer
	}
}

func (s server) members(suffrage raft.ServerSuffrage) handler {
	return func(w http.ResponseWriter, r *http.Request) response {
		members := s.raft.GetConfiguration()
		if err := members.Error(); err != nil {
			return response{http.StatusInternalServerError, err.Error()}
		}
		var ids []string
		for _, member := range members.Configuration().Servers {
			if member.Suffrage == suffrage {
				ids = append(ids, string(member.ID))
			}
		}
		return response{http.StatusOK, strings.Join(ids, " ")}
	}
}

func (s server) status(w http.ResponseWriter, r *http.Request) response {
	status, err := json.Marshal(map[string]string{"leader": string(s.raft.Leader()), "term": s.raft.Stats()["term"]})
	check(err)
	return response{http.StatusOK, string(status)}
}

func route(path string, handle handler) {
	http.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		answer := handle(w, r)
		w.WriteHeader(answer.status)
		io.WriteString(w, answer.body)
	})
}

// serialHeartbeats turns off the library's fast path, which handles a heartbeat beside the main loop. A deposed
// leader can then give its own entries the new term, and the logs diverge: github.com/hashicorp/raft/issues/695.
type serialHeartbeats struct {
	*raft.NetworkTransport
}

func (t serialHeartbeats) SetHeartbeatHandler(handler func(raft.RPC)) {
	if *fastHeartbeats {
		t.NetworkTransport.SetHeartbeatHandler(handler)
	}
}

func startRaft(state *machine) *raft.Raft {
	snapshots, err := raft.NewFileSnapshotStore(*data, 2, os.Stderr)
	check(err)
	disk, err := raftboltdb.NewBoltStore(filepath.Join(*data, "raft.db"))
	check(err)
	// A new file survives a power failure only if its directory is synced, too.
	directory, err := os.Open(*data)
	check(err)
	check(directory.Sync())
	check(directory.Close())
	transport, err := raft.NewTCPTransport(*peer, nil, 3, timeout, os.Stderr)
	check(err)

	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(*id)
	config.LogLevel = "INFO"
	config.HeartbeatTimeout = timeout / 2
	config.ElectionTimeout = timeout / 2
	config.SnapshotInterval = timeout / 2
	config.SnapshotThreshold = *logEntries
	config.TrailingLogs = *logEntries
	config.MaxAppendEntries = *batchEntries
	config.ShutdownOnRemove = false // A leader that has removed itself can then be added again.
	node, err := raft.NewRaft(config, state, disk, disk, snapshots, serialHeartbeats{transport})
	check(err)

	// The library logs a new leader without its term. It calls this filter during the change of role.
	// The term of the last vote would be wrong: a node that is being removed can win without voting for itself.
	node.RegisterObserver(raft.NewObserver(nil, false, func(event *raft.Observation) bool {
		if role, isRole := event.Data.(raft.RaftState); isRole && role == raft.Leader {
			term, err := disk.GetUint64([]byte("CurrentTerm"))
			check(err)
			log.Printf("leads term %d", term)
		}
		return false
	}))
	if *bootstrap {
		self := raft.Server{ID: config.LocalID, Address: transport.LocalAddr()}
		check(node.BootstrapCluster(raft.Configuration{Servers: []raft.Server{self}}).Error())
	}
	return node
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	flag.Parse()
	state := &machine{Values: map[string]string{}}
	s := server{startRaft(state), state}
	route("/keys/", s.keys)
	route("/join", administer(s.join))
	route("/remove", administer(s.remove))
	route("/demote", administer(s.demote))
	route("/transfer", s.transfer())
	route("/voters", s.members(raft.Voter))
	route("/learners", s.members(raft.Nonvoter))
	route("/status", s.status)
	check(http.ListenAndServe(*listen, nil))
}
