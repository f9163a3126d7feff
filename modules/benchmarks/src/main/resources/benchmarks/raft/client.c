// The client for Ordeal: operations from standard input, one connection for each node, no retries.
#include "wire.h"

enum { MAX_NODES = 10, MAX_PENDING = 4096, MAX_LINE = 1 << 20 };
static Connection nodes[MAX_NODES];
static struct {
    int id, node;
} pending[MAX_PENDING];

// Copies one JSON string, number or null, and returns what follows it.
static char *copy_token(char *p, char *to, int capacity) {
    p += strspn(p, " [,");
    int n = *p == '"' ? strchr(p + 1, '"') - p + 1 : (int)strcspn(p, ",]}");
    if (n >= capacity) panic("too long: %s\n", p);
    if (strncmp(p, "null", 4)) memcpy(to, p, n);
    return p + n;
}

// Whether a string in the rest of the line is too long for an entry.
static bool has_long_text(const char *p) {
    for (const char *end; (p = strchr(p, '"')) && (end = strchr(p + 1, '"')); p = end + 1)
        if (end - p + 1 >= TEXT_SIZE) return 1;
    return 0;
}

static char *field(char *line, const char *name) {
    char *p = strstr(line, name);
    return p ? p + strlen(name) : "null}";
}

static void fail_pending(int node) {
    for (int i = 0; i < MAX_PENDING; i++)
        if (pending[i].node == node) {
            printf("{\"id\":%d,\"type\":\"%s\",\"error\":\"connection\"}\n", pending[i].id,
                   nodes[node].connected ? "info" : "fail");
            pending[i].node = 0;
        }
}

static void send_request(char *line) {
    char f[TEXT_SIZE] = "", name[TEXT_SIZE] = "", endpoint[64] = "";
    int id = atoi(field(line, "\"id\":"));
    Message m = {.kind = REQUEST, .caller.id = id};
    Entry *e = m.entries;
    copy_token(field(line, "\"f\":"), f, TEXT_SIZE);
    e->op = !strcmp(f, "\"read\"") ? READ : !strcmp(f, "\"write\"") ? WRITE : !strcmp(f, "\"cas\"") ? CAS : NOOP;
    if (e->op == NOOP) return (void)printf("{\"id\":%d,\"type\":\"ok\"}\n", id);
    copy_token(field(line, "\"name\":"), name, TEXT_SIZE);
    copy_token(field(line, "\"node\":"), endpoint, sizeof endpoint);
    copy_token(field(line, "\"key\":"), e->key, TEXT_SIZE);
    char *value = field(line, "\"value\":");
    if (has_long_text(value)) return (void)printf("{\"id\":%d,\"type\":\"fail\",\"error\":\"value too long\"}\n", id);
    if (e->op == CAS) value = copy_token(value, e->expected, TEXT_SIZE);
    if (e->op != READ) copy_token(value, e->value, TEXT_SIZE);
    int node = atoi(name + 2);
    pending[id % MAX_PENDING].id = id, pending[id % MAX_PENDING].node = node;
    if (!nodes[node].open) dial(&nodes[node], parse_address(endpoint + 1));
    enqueue(&nodes[node], &m, sizeof *e);
    flush(&nodes[node]);
    if (!nodes[node].open) fail_pending(node);
}

static void print_answer(Message *m) {
    int id = m->caller.id;
    if (pending[id % MAX_PENDING].id != id || !pending[id % MAX_PENDING].node) return;
    pending[id % MAX_PENDING].node = 0;
    Entry *e = m->entries;
    printf("{\"id\":%d,\"type\":\"%s\"", id, m->ok == DONE ? "ok" : "fail");
    if (m->ok == DONE && e->op == READ)
        printf(",\"value\":%s", !*e->value                                      ? "null"
                                : strchr(e->value + 1, '"') || *e->value != '"' ? e->value
                                                                                : "\"damaged\"");
    printf("%s}\n", m->ok == MISMATCH ? ",\"observed\":true" : m->ok == REFUSED ? ",\"error\":\"no leader\"" : "");
}

int main(void) {
    static char input[MAX_LINE];
    for (int size = 0;; fflush(stdout)) {
        struct pollfd fds[MAX_NODES] = {{0, POLLIN, 0}};
        for (int i = 1; i < MAX_NODES; i++)
            fds[i] = nodes[i].open ? poll_request(&nodes[i]) : (struct pollfd){-1, 0, 0};
        poll(fds, MAX_NODES, -1);
        for (int i = 1; i < MAX_NODES; i++) {
            if (!fds[i].revents) continue;
            on_poll_events(&nodes[i], fds[i].revents);
            for (Message m; next_message(&nodes[i], &m);) print_answer(&m);
            flush(&nodes[i]);
            if (!nodes[i].open) fail_pending(i);
        }
        if (!fds[0].revents) continue;
        int n = read(0, input + size, MAX_LINE - size);
        if (n <= 0) return 0;
        size += n;
        for (char *stop; (stop = memchr(input, '\n', size)); memmove(input, stop + 1, size -= stop + 1 - input))
            *stop = 0, send_request(input);
    }
}
