// Chain replication over UDP, in memory: chain NUMBER CLIENT-ADDRESS PEER-ADDRESS ADDRESS-OF-1,ADDRESS-OF-2,...
// The first node orders the changes, and the last one answers. Nothing is sent again, so a lost datagram costs one
// operation. It shares its messages and its client with the Raft server.
#include "wire.h"

enum { MAX_NODES = 10, MAX_CLIENTS = 8, DATAGRAM_SIZE = HEADER_SIZE + sizeof(Entry) };

typedef struct {
    char key[TEXT_SIZE], value[TEXT_SIZE];
    int version;
} Item;

static Item items[MAX_KEYS];
static struct sockaddr_in nodes[MAX_NODES];
static Connection clients[MAX_CLIENTS];
static int self, tail, udp;
static const char *enabled_bugs;

static void on_message(Message *m);

static bool bug_enabled(const char *name) { return enabled_bugs && strstr(enabled_bugs, name); }

static Item *item_of(const char *key) {
    for (Item *item = items; item < items + MAX_KEYS; item++) {
        if (!*item->key) memcpy(item->key, key, TEXT_SIZE);
        if (!strncmp(item->key, key, TEXT_SIZE)) return item;
    }
    panic("too many keys\n");
}

static void send_to(int node, MessageKind kind, Message *m) {
    m->kind = kind;
    if (node == self) return on_message(m);
    sendto(udp, m, DATAGRAM_SIZE, 0, (void *)&nodes[node], sizeof *nodes);
}

// An APPEND has the value and the version of a key after an operation. A failed compare-and-set travels down the chain
// too, because it has seen a value that the tail may not have yet.
static void on_copy(Message *m) {
    Item *item = item_of(m->entries->key);
    bool is_newer = m->index > item->version;
    // BUG no-version
    if (bug_enabled("no-version")) is_newer = 1;
    // END
    if (is_newer) item->version = m->index, memcpy(item->value, m->entries->value, TEXT_SIZE);
    if (self == tail)
        send_to(m->caller.node, ANSWER, m);
    else
        send_to(self + 1, APPEND, m);
}

static void on_request(Message *m) {
    Entry *e = m->entries;
    int owner = e->op == READ ? tail : 1;
    if (self != owner) return send_to(owner, REQUEST, m);
    Item *item = item_of(e->key);
    m->ok = e->op == CAS && strncmp(item->value, e->expected, TEXT_SIZE) ? MISMATCH : DONE;
    bool changes = e->op != READ && m->ok == DONE;
    if (!changes) memcpy(e->value, item->value, TEXT_SIZE);
    m->index = item->version + changes;
    if (e->op == READ)
        send_to(m->caller.node, ANSWER, m);
    else
        on_copy(m);
}

static void on_message(Message *m) {
    if (m->kind == REQUEST) return on_request(m);
    if (m->kind == APPEND) return on_copy(m);
    enqueue(&clients[m->caller.slot], m, sizeof(Entry));
    flush(&clients[m->caller.slot]);
}

static int open_port(int type, const char *address) {
    struct sockaddr_in at = parse_address(address);
    int fd = socket(AF_INET, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    if (bind(fd, (void *)&at, sizeof at) || (type == SOCK_STREAM && listen(fd, 64))) panic("cannot listen: %m\n");
    return fd;
}

static void accept_client(int listener) {
    int fd = accept4(listener, 0, 0, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0) return;
    for (Connection *c = clients; c < clients + MAX_CLIENTS; c++)
        if (!c->open) return init_connection(c, fd, 1);
    close(fd);
}

int main(int argc, char **argv) {
    if (argc != 5) panic("usage: chain NUMBER CLIENT PEER ALL-PEERS\n");
    self = atoi(argv[1]), enabled_bugs = getenv("BUG");
    for (char *each = strtok(strdup(argv[4]), ","); each; each = strtok(0, ",")) nodes[++tail] = parse_address(each);
    udp = open_port(SOCK_DGRAM, argv[3]);
    struct pollfd fds[2 + MAX_CLIENTS] = {{udp, POLLIN, 0}, {open_port(SOCK_STREAM, argv[2]), POLLIN, 0}};
    for (Message m;;) {
        for (int i = 0; i < MAX_CLIENTS; i++)
            fds[2 + i] = clients[i].open ? poll_request(&clients[i]) : (struct pollfd){-1, 0, 0};
        if (poll(fds, 2 + MAX_CLIENTS, -1) < 0) continue;
        if (fds[0].revents && recv(udp, &m, DATAGRAM_SIZE, 0) == DATAGRAM_SIZE) on_message(&m);
        for (int i = 0; i < MAX_CLIENTS; i++) {
            if (!fds[2 + i].revents) continue;
            on_poll_events(&clients[i], fds[2 + i].revents);
            while (next_message(&clients[i], &m)) m.caller.node = self, m.caller.slot = i, on_request(&m);
            flush(&clients[i]);
        }
        if (fds[1].revents) accept_client(fds[1].fd);
    }
}
