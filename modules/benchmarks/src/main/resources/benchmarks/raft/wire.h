// Messages and non-blocking connections, shared by the server and the client.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stddef.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { TEXT_SIZE = 16, MAX_KEYS = 512, MAX_BATCH = 8, CHUNK_SIZE = 256, BUFFER_SIZE = 32768 };
typedef enum { NOOP, READ, WRITE, CAS, CONFIGURE } Op;
typedef enum { REQUEST_VOTE = 1, VOTE, APPEND, APPEND_REPLY, SNAPSHOT, REQUEST, ANSWER, SNAPSHOT_REPLY, TIMEOUT_NOW } MessageKind;
typedef enum { DONE, MISMATCH, REFUSED } Outcome;

// Keys and values are kept as the JSON text that the client got. An empty value is absent.
typedef struct {
    int index, term;
    Op op;
    char key[TEXT_SIZE], value[TEXT_SIZE], expected[TEXT_SIZE];
    unsigned sum;
} Entry;
typedef struct {
    int index, term;
    unsigned chain;
    int count;
    struct {
        char key[TEXT_SIZE], value[TEXT_SIZE];
    } items[MAX_KEYS];
} State;
typedef struct {
    int node, slot, id;
} Caller;
typedef struct {
    MessageKind kind;
    int ok, size, from, term, index, index_term, commit, round, count;
    Caller caller;
    union {
        Entry entries[MAX_BATCH];
        struct {
            int offset, total;  // In the bytes of a State. `count` of them follow.
            char bytes[CHUNK_SIZE];
        } chunk;
    };
} Message;
enum { HEADER_SIZE = offsetof(Message, entries) };
typedef struct {
    int fd;
    bool open, connected;
    int in_size, out_size;
    char in[BUFFER_SIZE], out[BUFFER_SIZE];
} Connection;

#define panic(...) (fprintf(stderr, "panic: " __VA_ARGS__), exit(2))

static struct sockaddr_in parse_address(const char *text) {
    char host[64];
    int port;
    struct sockaddr_in a = {.sin_family = AF_INET};
    if (sscanf(text, "%63[^:]:%d", host, &port) != 2 || !inet_aton(host, &a.sin_addr)) panic("bad address %s\n", text);
    a.sin_port = htons(port);
    return a;
}

static void init_connection(Connection *c, int fd, bool connected) {
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    c->fd = fd, c->open = 1, c->connected = connected, c->in_size = c->out_size = 0;
}

static void disconnect(Connection *c) {
    if (c->open) close(c->fd);
    c->open = 0;
}

static void dial(Connection *c, struct sockaddr_in to) {
    init_connection(c, socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), 0);
    if (connect(c->fd, (void *)&to, sizeof to) && errno != EINPROGRESS) disconnect(c);
}

// Drops the message if the send buffer is full.
static void enqueue(Connection *c, Message *m, int body) {
    m->size = HEADER_SIZE + body;
    if (!c->open || c->out_size + m->size > BUFFER_SIZE) return;
    memcpy(c->out + c->out_size, m, m->size);
    c->out_size += m->size;
}

static void flush(Connection *c) {
    if (!c->open || !c->connected || !c->out_size) return;
    int n = send(c->fd, c->out, c->out_size, MSG_NOSIGNAL);
    if (n > 0)
        memmove(c->out, c->out + n, c->out_size -= n);
    else if (errno != EAGAIN)
        disconnect(c);
}

static struct pollfd poll_request(Connection *c) {
    return (struct pollfd){c->fd, POLLIN | (!c->connected || c->out_size ? POLLOUT : 0), 0};
}

static void on_poll_events(Connection *c, int events) {
    if (!c->connected && (events & (POLLERR | POLLHUP))) return disconnect(c);
    if (events) c->connected = 1;
    if (!(events & (POLLIN | POLLERR | POLLHUP))) return;
    int n = recv(c->fd, c->in + c->in_size, BUFFER_SIZE - c->in_size, 0);
    if (n > 0)
        c->in_size += n;
    else if (n == 0 || errno != EAGAIN)
        disconnect(c);
}

static bool next_message(Connection *c, Message *m) {
    if (!c->open || c->in_size < HEADER_SIZE) return 0;
    memcpy(m, c->in, HEADER_SIZE);
    if (m->size < HEADER_SIZE || m->size > (int)sizeof *m) return disconnect(c), 0;
    if (c->in_size < m->size) return 0;
    memcpy(m, c->in, m->size);
    memmove(c->in, c->in + m->size, c->in_size -= m->size);
    return 1;
}
