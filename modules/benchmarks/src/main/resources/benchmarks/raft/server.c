// A Raft key/value server in one thread: server NUMBER DATA CLIENT-ADDRESS PEER-ADDRESS STATUS-ADDRESS
// ADDRESS-OF-1,ADDRESS-OF-2,... The environment variable BUG lists the enabled bugs. Each bug is one block that only
// adds lines, so the program is correct without it.
//
// By default, all messages to a peer share one connection, and so stay in order. With POOLED=1, each request takes an
// idle connection of a pool and gets its reply there, as with an HTTP or RPC library, so messages can overtake others.
//
// The status port also changes the members, one node at a time, and transfers the leadership. All nodes vote at first.
#include "wire.h"

typedef enum { FOLLOWER, CANDIDATE, LEADER } Role;
typedef enum { CLIENT_PORT, PEER_PORT, STATUS_PORT } Port;
enum { MAX_NODES = 10, MAX_SLOTS = 256, RING_SIZE = 4096, MAX_READS = 256, MAX_IN_FLIGHT = 4, SNAPSHOT_EVERY = 100 };
enum { HEARTBEAT_MS = 50, ELECTION_MS = 150, REDIAL_MS = 500, REQUEST_TIMEOUT_MS = 3000, POOL_SIZE = 24 };

typedef struct {
    Caller caller;
    int index, term;
} PendingWrite;
typedef struct {
    Caller caller;
    Entry entry;
    int index, round, acks;
} PendingRead;
typedef struct {
    Connection connection;
    long busy_since;  // 0: it waits for no reply.
} Pooled;
typedef struct {
    Connection out;
    Pooled pool[POOL_SIZE];
    struct sockaddr_in addr;
    int next, match, in_flight;
    long asked_at;
    int sent_index, stored_bytes;  // Which snapshot it is getting, and how much of that it has.
    bool awaits_chunk_reply;
} Peer;

static Role role;
static int self, node_count, leader, votes, commit, round_sent, round_wanted;
static long now, election_at, heartbeat_at;
static struct {
    int term, vote;
} meta;
static State state;  // Everything up to state.index is applied.
static State snapshot;
static struct {
    int voters, learners, index;  // Sets of nodes, from the latest configuration in the log, committed or not.
} members;
static struct {
    int to;  // 0: the leader is not handing over.
    long until;
    bool has_asked;
} handover;
static struct {
    int fd, index, term, size;  // Of the file with the chunks so far. It is open if fd is not 0.
} incoming;
static Entry ring[RING_SIZE];  // The entries after base_index, up to last_index.
static int base_index, base_term, last_index, synced;
static Entry unwritten[RING_SIZE];
static int unwritten_count, wal, data_dir;
static PendingWrite writes[RING_SIZE];
static PendingRead reads[MAX_READS];
static int read_count;
static Peer peers[MAX_NODES];
static Connection slots[MAX_SLOTS];
static Port slot_port[MAX_SLOTS];
static const char *enabled_bugs;
static bool asserts;  // ASSERTS=1: panic where a careful library would.
static bool uses_pools;
static Connection *request_connection;  // Of the message that is being handled.
static bool logs_entries;  // LOG_ENTRIES is set: log what the checks commit and election need.

#define LOG(i) ring[(i) % RING_SIZE]
#define EACH_PEER(p)                      \
    for (int p = 1; p <= node_count; p++) \
        if (p != self)
#define EACH_POOLED(c) EACH_PEER(p) for (Pooled *c = peers[p].pool; c < peers[p].pool + POOL_SIZE; c++)
#define log_line(...) fprintf(stderr, __VA_ARGS__)

static bool bug_enabled(const char *name) { return enabled_bugs && strstr(enabled_bugs, name); }
static int min(int a, int b) { return a < b ? a : b; }
static int term_at(int i) { return i == base_index ? base_term : i > base_index && i <= last_index ? LOG(i).term : -1; }
static int all_nodes(void) { return (2 << node_count) - 2; }
static bool is_voter(int node) { return members.voters >> node & 1; }
static bool is_member(int node) { return (members.voters | members.learners) >> node & 1; }
static bool is_majority(int set) { return __builtin_popcount(set & members.voters) > __builtin_popcount(members.voters) / 2; }
static void reset_election_timer(void) { election_at = now + ELECTION_MS + random() % ELECTION_MS; }

static unsigned checksum(unsigned sum, const Entry *e) {
    for (size_t i = 0; i < offsetof(Entry, sum); i++) sum = (sum ^ ((unsigned char *)e)[i]) * 16777619;
    return sum;
}

// A configuration is applied like a write of the key `members`, so snapshots contain it.
static void find_members(void) {
    members.voters = all_nodes(), members.learners = members.index = 0;
    const char *latest = "";
    for (int i = 0; i < snapshot.count; i++)
        if (!strcmp(snapshot.items[i].key, "members")) latest = snapshot.items[i].value;
    for (int i = base_index + 1; i <= last_index; i++)
        if (LOG(i).op == CONFIGURE) latest = LOG(i).value, members.index = i;
    sscanf(latest, "%d %d", &members.voters, &members.learners);
}

// ---- Disk: meta, snapshot, incoming and wal. A record of the wal replaces those with the same or a higher index.

static void write_all(int fd, const void *bytes, int size) {
    if (write(fd, bytes, size) != size) panic("cannot write: %m\n");
}

static void sync_file(int fd) {
    if (fsync(fd)) panic("cannot sync: %m\n");
}

static void replace_file(const char *name, const void *bytes, int size) {
    int fd = open("new", O_WRONLY | O_CREAT | O_TRUNC, 0644);
    write_all(fd, bytes, size);
    sync_file(fd);
    close(fd);
    if (rename("new", name)) panic("cannot rename: %m\n");
    sync_file(data_dir);
}

static int read_file(const char *name, void *bytes, int capacity) {
    int fd = open(name, O_RDONLY);
    if (fd < 0) return 0;
    int size = read(fd, bytes, capacity);
    close(fd);
    return size;
}

static void save_meta(void) { replace_file("meta", &meta, sizeof meta); }
static int size_of(const State *s) { return offsetof(State, items) + s->count * sizeof *s->items; }
static void save_snapshot(void) { replace_file("snapshot", &snapshot, size_of(&snapshot)); }

// The first record of the wal only names the base.
static void rewrite_wal(void) {
    int n = 0;
    unwritten[n++] = (Entry){.index = base_index, .term = base_term};
    for (int i = base_index + 1; i <= last_index; i++) unwritten[n++] = LOG(i);
    replace_file("wal", unwritten, n * sizeof(Entry));
    if (wal) close(wal);
    wal = open("wal", O_WRONLY | O_APPEND | O_CLOEXEC);
    unwritten_count = 0, synced = last_index;
}

static void append(Entry e) {
    e.sum = checksum(1, &e);
    last_index = e.index, synced = min(synced, last_index - 1);
    LOG(last_index) = unwritten[unwritten_count++] = e;
}

static void sync_wal(void) {
    if (!unwritten_count) return;
    write_all(wal, unwritten, unwritten_count * sizeof(Entry));
    unwritten_count = 0, synced = last_index;
    // BUG no-sync
    if (bug_enabled("no-sync")) return;
    // END
    sync_file(wal);
}

static void drop_log_before_snapshot(void) {
    if (term_at(snapshot.index) != snapshot.term) last_index = snapshot.index;
    base_index = snapshot.index, base_term = snapshot.term;
    if (commit < base_index) commit = base_index;
}

static void store_snapshot(void) {
    snapshot = state;
    drop_log_before_snapshot();
    // BUG snapshot-order
    if (bug_enabled("snapshot-order")) return rewrite_wal(), save_snapshot();
    // END
    save_snapshot();
    rewrite_wal();
}

static void recover(void) {
    static Entry records[4 * RING_SIZE];
    read_file("meta", &meta, sizeof meta);
    read_file("snapshot", &snapshot, sizeof snapshot);
    // BUG partial-snapshot
    static State partial;
    if (bug_enabled("partial-snapshot") && read_file("incoming", &partial, sizeof partial) && partial.index > snapshot.index)
        snapshot = partial, save_snapshot();
    // END
    int size = read_file("wal", records, sizeof records), count = size / sizeof(Entry);
    // BUG torn-record
    if (bug_enabled("torn-record") && size % sizeof(Entry) >= offsetof(Entry, op))
        records[count].sum = checksum(1, &records[count]), count++;
    // END
    last_index = base_index = records[0].index, base_term = records[0].term;
    for (int i = 1; i < count && records[i].sum == checksum(1, &records[i]); i++)
        last_index = records[i].index, LOG(last_index) = records[i];
    if (base_index > snapshot.index)
        panic("the log begins after %d, the snapshot ends at %d\n", base_index, snapshot.index);
    state = snapshot;
    drop_log_before_snapshot();
    rewrite_wal();
    find_members();
    // BUG revived-members
    if (bug_enabled("revived-members")) members.voters = all_nodes(), members.learners = 0;
    // END
    // BUG vote-not-saved
    if (bug_enabled("vote-not-saved")) meta.vote = 0;
    // END
    log_line("starts in term %d with log %d..%d\n", meta.term, base_index, last_index);
    if (logs_entries) log_line("recovers term %d and its vote for n%d\n", meta.term, meta.vote);
}

// ---- Messages. They wait in buffers until the end of the event loop iteration.

// An idle connection, else a new one. A full pool gives up its oldest request.
static Connection *take_from_pool(Peer *p) {
    Pooled *idle = 0, *closed = 0, *oldest = p->pool;
    for (Pooled *each = p->pool; each < p->pool + POOL_SIZE; each++) {
        if (each->busy_since && now - each->busy_since > REQUEST_TIMEOUT_MS) disconnect(&each->connection);
        if (!each->connection.open)
            closed = each, each->busy_since = 0;
        else if (!each->busy_since)
            idle = each;
        if (each->busy_since < oldest->busy_since) oldest = each;
    }
    Pooled *taken = idle ? idle : closed ? closed : oldest;
    if (!idle) disconnect(&taken->connection), dial(&taken->connection, p->addr);
    taken->busy_since = now;
    return &taken->connection;
}

static void send_to_peer(int p, Message *m, int body) {
    m->from = self, m->term = meta.term;
    bool asks = m->kind == REQUEST_VOTE || m->kind == APPEND || m->kind == SNAPSHOT;
    if (uses_pools && asks) return enqueue(take_from_pool(&peers[p]), m, body);
    if (uses_pools && (m->kind == VOTE || m->kind == APPEND_REPLY || m->kind == SNAPSHOT_REPLY))
        return enqueue(request_connection, m, body);
    Connection *c = &peers[p].out;
    if (peers[p].asked_at && now - peers[p].asked_at > REDIAL_MS) disconnect(c), peers[p].asked_at = 0;
    if (!c->open) dial(c, peers[p].addr);
    if (!peers[p].asked_at && asks) peers[p].asked_at = now;
    enqueue(c, m, body);
}

static void flush_all(void) {
    EACH_PEER(p) flush(&peers[p].out);
    EACH_POOLED(c) flush(&c->connection);
    for (int i = 0; i < MAX_SLOTS; i++) flush(&slots[i]);
}

static void answer(Caller caller, Outcome outcome, Entry e) {
    Message m = {.kind = ANSWER, .ok = outcome, .caller = caller, .entries = {e}};
    if (caller.node == self)
        enqueue(&slots[caller.slot], &m, sizeof e);
    else
        send_to_peer(caller.node, &m, sizeof e);
}

// ---- Elections

static void step_down(void) {
    if (role == LEADER) log_line("steps down in term %d\n", meta.term), reset_election_timer();
    role = FOLLOWER, leader = 0, handover.to = 0;
    while (read_count) read_count--, answer(reads[read_count].caller, REFUSED, reads[read_count].entry);
}

static void count_vote(int from) {
    if (!is_majority(votes |= 1 << from)) return;
    log_line("leads in term %d\n", meta.term);
    role = LEADER, leader = self, heartbeat_at = now;
    EACH_PEER(p) peers[p].next = last_index + 1, peers[p].match = peers[p].in_flight = 0;
    EACH_PEER(p) peers[p].sent_index = 0, peers[p].awaits_chunk_reply = 0;
    append((Entry){.index = last_index + 1, .term = meta.term, .op = NOOP});
}

static void campaign(void) {
    bool may_lead = is_voter(self);
    // BUG non-voter-stands
    if (bug_enabled("non-voter-stands")) may_lead = 1;
    // END
    if (!may_lead) return step_down(), reset_election_timer();
    role = CANDIDATE, leader = 0, votes = 0;
    meta.term++, meta.vote = self;
    save_meta();
    log_line("campaigns in term %d\n", meta.term);
    reset_election_timer();
    EACH_PEER(p)
    send_to_peer(p, &(Message){.kind = REQUEST_VOTE, .index = last_index, .index_term = term_at(last_index)}, 0);
    count_vote(self);
}

static bool grants_vote(Message *m) {
    if (m->term < meta.term || (meta.vote && meta.vote != m->from)) return 0;
    return m->index_term > term_at(last_index) || (m->index_term == term_at(last_index) && m->index >= last_index);
}

// ---- Replication

static void on_append(Message *m, Message *reply) {
    int end = m->index + m->count;
    if (m->index > base_index && term_at(m->index) != m->index_term) {
        int from = min(m->index, last_index + 1);
        while (from <= last_index && from > base_index + 1 && term_at(from - 1) == term_at(from)) from--;
        reply->index = from;
        return;
    }
    for (Entry *e = m->entries; e < m->entries + m->count; e++) {
        if (e->index <= base_index || term_at(e->index) == e->term) continue;
        if (asserts && e->index <= min(commit, last_index))
            panic("entry %d is committed and is to be replaced\n", e->index);
        if (e->index <= last_index) log_line("drops entries %d..%d\n", e->index, last_index);
        append(*e);
        if (e->op == CONFIGURE || e->index <= members.index) find_members();
    }
    int matched = end;
    // BUG commit-past-match
    if (bug_enabled("commit-past-match")) matched = last_index;
    // END
    if (min(m->commit, matched) > commit) commit = min(m->commit, matched);
    reply->ok = 1, reply->index = end;
}

static void install_incoming(void) {
    log_line("installs a snapshot at %d\n", incoming.index);
    bool syncs = 1;
    // BUG unsynced-snapshot
    if (bug_enabled("unsynced-snapshot")) syncs = 0;
    // END
    if (syncs) sync_file(incoming.fd);
    close(incoming.fd), incoming.fd = 0;
    if (rename("incoming", "snapshot")) panic("cannot rename: %m\n");
    sync_file(data_dir);
    memset(&snapshot, 0, sizeof snapshot);
    read_file("snapshot", &snapshot, sizeof snapshot);
    state = snapshot;
    drop_log_before_snapshot();
    rewrite_wal();
    // BUG install-keeps-members
    if (bug_enabled("install-keeps-members")) return;
    // END
    find_members();
}

// Takes a chunk of the snapshot at m->index. The reply to the last one is that to an append; the others say where to go on.
static void on_snapshot(Message *m, Message *reply) {
    reply->index = m->index;
    if (m->index > state.index) {
        // BUG chunk-after-restart
        if (bug_enabled("chunk-after-restart") && m->chunk.offset && !incoming.index)
            panic("got a chunk at byte %d, but needs byte 0\n", m->chunk.offset);
        // END
        // The snapshots of two leaders at one index may have their keys in different orders.
        if (!incoming.fd || incoming.index != m->index || incoming.term != m->term) {
            if (incoming.fd) close(incoming.fd);
            incoming.fd = open("incoming", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
            incoming.index = m->index, incoming.term = m->term, incoming.size = 0;
        }
        if (m->chunk.offset == incoming.size) write_all(incoming.fd, m->chunk.bytes, m->count), incoming.size += m->count;
        if (incoming.size < m->chunk.total) {
            reply->kind = SNAPSHOT_REPLY, reply->count = incoming.size;
            return;
        }
        install_incoming();
    }
    reply->ok = 1;
}

static void on_chunk_stored(Message *m) {
    Peer *p = &peers[m->from];
    if (m->index != p->sent_index || m->count == p->stored_bytes) return;  // The chunk was sent twice.
    p->stored_bytes = m->count, p->awaits_chunk_reply = 0;
}

// One chunk is on its way at a time. A newer snapshot begins the transfer anew.
static void send_chunk(int to, Message *m) {
    Peer *p = &peers[to];
    if (p->sent_index != snapshot.index) p->sent_index = snapshot.index, p->stored_bytes = 0;
    m->kind = SNAPSHOT, m->index = snapshot.index;
    m->chunk.offset = p->stored_bytes, m->chunk.total = size_of(&snapshot);
    m->count = min(CHUNK_SIZE, m->chunk.total - m->chunk.offset);
    memcpy(m->chunk.bytes, (char *)&snapshot + m->chunk.offset, m->count);
    send_to_peer(to, m, sizeof m->chunk);
    p->awaits_chunk_reply = 1;
}

static void on_appended(Message *m) {
    Peer *p = &peers[m->from];
    for (int i = 0; i < read_count; i++) {
        if (m->term == meta.term && m->round >= reads[i].round) reads[i].acks |= 1 << m->from;
        // BUG old-round-read
        if (bug_enabled("old-round-read")) reads[i].acks |= 1 << m->from;
        // END
    }
    if (p->in_flight) p->in_flight--;
    if (m->ok && m->index >= p->sent_index) p->sent_index = p->stored_bytes = p->awaits_chunk_reply = 0;
    if (m->ok && m->index > p->match) p->match = min(m->index, last_index);
    // BUG acks-all
    if (bug_enabled("acks-all") && m->ok) p->match = last_index;
    // END
    if (!m->ok && m->index) p->next = min(p->next, m->index), p->match = min(p->match, p->next - 1);
    if (p->next <= p->match) p->next = p->match + 1;
}

static void replicate(void) {
    bool heartbeat_due = now >= heartbeat_at, broadcast = heartbeat_due || round_wanted > round_sent;
    round_sent = round_wanted;
    if (heartbeat_due) heartbeat_at = now + HEARTBEAT_MS;
    EACH_PEER(i) {
        Peer *p = &peers[i];
        if (!is_member(i)) continue;
        if (heartbeat_due) p->in_flight = min(p->in_flight, MAX_IN_FLIGHT - 1);
        bool has_room = p->in_flight < MAX_IN_FLIGHT;
        Message m = {.kind = APPEND,
                     .index = p->next - 1,
                     .index_term = term_at(p->next - 1),
                     .commit = commit,
                     .round = round_sent};
        if (p->next <= base_index) {
            // BUG stuck-transfer
            if (bug_enabled("stuck-transfer") && p->awaits_chunk_reply && p->stored_bytes) {
                m.index = base_index, m.index_term = base_term;
                if (heartbeat_due) send_to_peer(i, &m, 0);
                continue;
            }
            // END
            if (heartbeat_due || !p->awaits_chunk_reply) send_chunk(i, &m);
            continue;
        }
        if (!broadcast && !(has_room && p->next <= last_index)) continue;
        while (has_room && m.count < MAX_BATCH && p->next <= last_index) m.entries[m.count++] = LOG(p->next), p->next++;
        send_to_peer(i, &m, m.count * sizeof(Entry));
        p->in_flight++;
    }
}

static void advance_commit(void) {
    for (int i = last_index; i > commit; i--) {
        int replicas = synced >= i ? 1 << self : 0, is_current_term = term_at(i) == meta.term;
        EACH_PEER(p) if (peers[p].match >= i) replicas |= 1 << p;
        // BUG figure-8
        if (bug_enabled("figure-8")) is_current_term = 1;
        // END
        if (is_current_term && is_majority(replicas)) commit = i;
    }
}

// ---- Members and the transfer of leadership

static bool begin_handover(int to) {
    if (handover.to || to == self || !is_voter(to)) return 0;
    log_line("hands over to n%d\n", to);
    handover.to = to, handover.until = now + 2 * ELECTION_MS, handover.has_asked = 0;
    return 1;
}

// The leader takes no writes meanwhile, so that the target's log stays complete.
static void continue_handover(void) {
    if (!handover.has_asked && peers[handover.to].match == last_index)
        send_to_peer(handover.to, &(Message){.kind = TIMEOUT_NOW}, 0), handover.has_asked = 1;
    // BUG endless-handover
    if (bug_enabled("endless-handover")) return;
    // END
    if (now >= handover.until) handover.to = 0;
}

// Begins a change, and does not wait for its commit. A leader never takes its own vote, but hands over first.
static bool change_members(const char *verb, int node) {
    int bit = 1 << node, voters = members.voters & ~bit, learners = members.learners & ~bit;
    bool adds = !strcmp(verb, "add"), promotes = !strcmp(verb, "promote"), demotes = !strcmp(verb, "demote");
    if (handover.to || members.index > commit || term_at(commit) != meta.term) return 0;
    if ((adds && is_member(node)) || (promotes && is_voter(node))) return 1;
    if (node == self) {
        int best = 0;
        EACH_PEER(p) if (is_voter(p) && (!best || peers[p].match > peers[best].match)) best = p;
        if (best) begin_handover(best);
        return 0;
    }
    if (!adds && !is_member(node)) return 0;
    if (promotes && peers[node].match + MAX_BATCH < commit) return 0;
    if (adds) peers[node].next = last_index + 1, peers[node].match = peers[node].in_flight = 0;
    Entry e = {.index = last_index + 1, .term = meta.term, .op = CONFIGURE, .key = "members"};
    snprintf(e.value, TEXT_SIZE, "%d %d", voters | (promotes ? bit : 0), learners | (adds || demotes ? bit : 0));
    log_line("begins to %s n%d\n", verb, node);
    append(e);
    sync_wal();  // Otherwise only a node that may not campaign could have the entry after a crash.
    find_members();
    return 1;
}

// Handles a request to the status port, such as GET /voters or POST /remove?n=2, and returns whether it has succeeded.
static bool administer(const char *request, char *body) {
    char verb[16] = "";
    int node = 0;
    sscanf(request, "%*s /%15[a-z]?n=%d", verb, &node);
    if (role != LEADER) return 0;
    if (node >= 1 && node <= node_count) return strcmp(verb, "transfer") ? change_members(verb, node) : begin_handover(node);
    int listed = !strcmp(verb, "voters") ? members.voters : !strcmp(verb, "learners") ? members.learners : 0;
    for (int p = 1; p <= node_count; p++)
        if (listed >> p & 1) body += sprintf(body, "n%d ", p);
    return 1;
}

// ---- The store

static char *value_of(const char *key) {
    for (int i = 0; i < state.count; i++)
        if (!strncmp(state.items[i].key, key, TEXT_SIZE)) return state.items[i].value;
    if (state.count == MAX_KEYS) panic("too many keys\n");
    memcpy(state.items[state.count].key, key, TEXT_SIZE);
    return state.items[state.count++].value;
}

static void apply(void) {
    while (state.index < min(commit, last_index)) {
        Entry e = LOG(state.index + 1);
        state.index++, state.term = e.term, state.chain = checksum(state.chain, &e);
        Outcome outcome = e.op == CAS && strncmp(value_of(e.key), e.expected, TEXT_SIZE) ? MISMATCH : DONE;
        if (e.op != NOOP && outcome == DONE) memcpy(value_of(e.key), e.value, TEXT_SIZE);
        if (logs_entries) log_line("applies %d of term %d: %.*s=%.*s\n", e.index, e.term, TEXT_SIZE, e.key, TEXT_SIZE, e.value);
        PendingWrite *w = &writes[e.index % RING_SIZE];
        if (w->index == e.index) {
            bool same = w->term == e.term;
            // BUG ack-by-index
            if (bug_enabled("ack-by-index")) same = 1;
            // END
            answer(w->caller, same ? outcome : REFUSED, e);
            w->index = 0;
        }
        if (state.index % SNAPSHOT_EVERY == 0)
            log_line("snapshot at %d has sum %08x\n", state.index, state.chain), store_snapshot();
    }
}

// A read waits until this leader has committed in its term, and until a majority has answered a round that began after
// the read.
static void serve_reads(void) {
    int kept = 0;
    for (int i = 0; i < read_count; i++) {
        PendingRead r = reads[i];
        if (r.index < 0 && term_at(commit) == meta.term) r.index = commit;
        // BUG local-read
        if (bug_enabled("local-read")) r.acks = -1;
        // END
        if (r.index < 0 || state.index < r.index || !is_majority(r.acks))
            reads[kept++] = r;
        else
            memcpy(r.entry.value, value_of(r.entry.key), TEXT_SIZE), answer(r.caller, DONE, r.entry);
    }
    read_count = kept;
}

static void on_request(Message *m) {
    Entry e = m->entries[0];
    if (role != LEADER && leader && !m->from) return send_to_peer(leader, m, sizeof e);
    if (role != LEADER || (handover.to && e.op != READ) || read_count == MAX_READS || last_index - base_index > RING_SIZE / 2)
        return answer(m->caller, REFUSED, e);
    if (e.op == READ) {
        round_wanted = round_sent + 1;
        reads[read_count++] = (PendingRead){m->caller, e, -1, round_wanted, 1 << self};
        return;
    }
    e.index = last_index + 1, e.term = meta.term;
    append(e);
    writes[e.index % RING_SIZE] = (PendingWrite){m->caller, e.index, e.term};
}

static void on_message(Message *m) {
    peers[m->from].asked_at = 0;
    if (m->kind == REQUEST) return on_request(m);
    if (m->kind == ANSWER) return answer(m->caller, m->ok, m->entries[0]);
    // A removed node does not learn of its removal, and keeps campaigning.
    if (m->kind == REQUEST_VOTE && leader && !is_voter(m->from)) return;
    bool changed = m->term > meta.term;
    if (changed) meta.term = m->term, meta.vote = 0, step_down();
    bool granted = m->kind == REQUEST_VOTE && grants_vote(m);
    if (granted) meta.vote = m->from, reset_election_timer(), log_line("votes for n%d in term %d\n", m->from, m->term);
    if (changed || granted) save_meta();
    bool current = m->term == meta.term;
    // BUG stale-reply
    if (bug_enabled("stale-reply") && m->kind == APPEND_REPLY) current = 1;
    // END
    // BUG old-vote
    if (bug_enabled("old-vote") && m->kind == VOTE) current = 1;
    // END
    if (m->kind == REQUEST_VOTE) send_to_peer(m->from, &(Message){.kind = VOTE, .ok = granted}, 0);
    if (m->kind == TIMEOUT_NOW && current && role == FOLLOWER) campaign();
    if (m->kind == VOTE && current && role == CANDIDATE && m->ok) count_vote(m->from);
    if (m->kind == APPEND_REPLY && current && role == LEADER) on_appended(m);
    if (m->kind == SNAPSHOT_REPLY && current && role == LEADER) on_chunk_stored(m);
    if (m->kind != APPEND && m->kind != SNAPSHOT) return;
    Message reply = {.kind = APPEND_REPLY};
    if (current) {
        if (asserts && leader && leader != m->from) panic("n%d and n%d lead in term %d\n", leader, m->from, m->term);
        if (role != FOLLOWER) step_down();
        leader = m->from, reply.round = m->round;
        reset_election_timer();
        (m->kind == APPEND ? on_append : on_snapshot)(m, &reply);
    }
    send_to_peer(m->from, &reply, 0);
}

// A leader sends entries while it syncs them. Other nodes sync first.
static void finish_iteration(void) {
    if (role != LEADER && now >= election_at) campaign();
    if (handover.to) continue_handover();
    if (role == LEADER) replicate(), flush_all();
    // BUG reply-before-sync
    if (bug_enabled("reply-before-sync")) flush_all();
    // END
    sync_wal();
    if (role == LEADER) advance_commit();
    apply();
    serve_reads();
    flush_all();
}

static void on_input(int slot) {
    Connection *c = &slots[slot];
    if (slot_port[slot] == STATUS_PORT) {  // The status port speaks just enough HTTP.
        if (!c->open || !memmem(c->in, c->in_size, "\r\n\r\n", 4)) return;
        char body[4 * MAX_NODES] = "";
        c->in[c->in_size - 1] = 0;
        const char *status = administer(c->in, body) ? "200 OK" : "503 No";
        c->out_size = sprintf(c->out, "HTTP/1.1 %s\r\nContent-Length: %zu\r\nConnection: close\r\n\r\n%s", status, strlen(body), body);
        return flush(c), disconnect(c);
    }
    request_connection = c;
    for (Message m; next_message(c, &m); on_message(&m))
        if (slot_port[slot] == CLIENT_PORT) m.caller.node = self, m.caller.slot = slot;
}

static void on_reply(Pooled *c) {
    for (Message m; next_message(&c->connection, &m); on_message(&m)) c->busy_since = 0;
}

static void update_clock(void) {
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    now = t.tv_sec * 1000 + t.tv_nsec / 1000000 + 1;
}

int main(int argc, char **argv) {
    if (argc != 7) panic("usage: server NUMBER DATA CLIENT PEER STATUS ALL-PEERS\n");
    self = atoi(argv[1]), enabled_bugs = getenv("BUG"), asserts = getenv("ASSERTS") && atoi(getenv("ASSERTS"));
    logs_entries = getenv("LOG_ENTRIES"), uses_pools = getenv("POOLED") && atoi(getenv("POOLED"));
    for (char *each = strtok(strdup(argv[6]), ","); each; each = strtok(0, ","))
        peers[++node_count].addr = parse_address(each);
    unsigned seed;
    if (getrandom(&seed, sizeof seed, 0) < 0 || chdir(argv[2])) panic("cannot start: %m\n");
    srandom(seed);
    data_dir = open(".", O_RDONLY | O_CLOEXEC);
    recover();
    enum { MAX_POLLED = 3 + MAX_NODES * (1 + POOL_SIZE) + MAX_SLOTS };
    struct pollfd fds[MAX_POLLED];
    for (int i = 0; i < 3; i++) {
        struct sockaddr_in addr = parse_address(argv[3 + i]);
        fds[i] = (struct pollfd){socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), POLLIN, 0};
        setsockopt(fds[i].fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
        if (bind(fds[i].fd, (void *)&addr, sizeof addr) || listen(fds[i].fd, 64)) panic("cannot listen: %m\n");
    }
    update_clock();
    reset_election_timer();
    for (;; finish_iteration()) {
        Connection *polled[MAX_POLLED];
        int n = 3;
        EACH_PEER(p) if (peers[p].out.open) polled[n] = &peers[p].out, fds[n] = poll_request(polled[n]), n++;
        int first_pooled = n;
        EACH_POOLED(c) if (c->connection.open) polled[n] = &c->connection, fds[n] = poll_request(polled[n]), n++;
        int first_slot = n;
        for (int i = 0; i < MAX_SLOTS; i++)
            if (slots[i].open) polled[n] = &slots[i], fds[n] = poll_request(polled[n]), n++;
        long wait = (role == LEADER ? heartbeat_at : election_at) - now;
        if (poll(fds, n, wait < 0 ? 0 : wait) < 0) continue;
        update_clock();
        for (int i = 3; i < n; i++) {
            if (!fds[i].revents) continue;
            on_poll_events(polled[i], fds[i].revents);
            if (i >= first_slot)
                on_input(polled[i] - slots);
            else if (i >= first_pooled)
                on_reply((Pooled *)polled[i]);
        }
        for (int i = 0, slot = 0; i < 3; i++) {
            int fd = fds[i].revents ? accept4(fds[i].fd, 0, 0, SOCK_NONBLOCK | SOCK_CLOEXEC) : -1;
            if (fd < 0) continue;
            while (slot < MAX_SLOTS && slots[slot].open) slot++;
            if (slot == MAX_SLOTS)
                close(fd);
            else
                init_connection(&slots[slot], fd, 1), slot_port[slot] = i;
        }
    }
}
