// An ordinary application without a leader: app store|queue|cache|api|worker DATA
// The environment variable BUG lists the enabled bugs. Each bug is one block that only adds lines, so the program is
// correct without it.
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { API_PORT = 8000, STORE_PORT = 8001, QUEUE_PORT = 8002, CACHE_PORT = 8003 };
enum {
    MAX_LINE = 32768,
    MAX_NAME = 64,
    MAX_ROWS = 1 << 16,
    MAX_SLOTS = 900,
    POOL_SIZE = 8,
    ATTEMPTS = 2,
    LONG_POLL_MS = 20000,
    RELAY_MS = 30000
};

static long timeout_ms, lease_ms, visibility_ms, sweep_ms, flush_every;
static const char *role, *enabled_bugs;
static unsigned long incarnation;
static volatile sig_atomic_t stopping;

#define log_line(...) fprintf(stderr, __VA_ARGS__)
#define panic(...) (log_line("panic: " __VA_ARGS__), _exit(1))

static bool bug_enabled(const char *name) { return enabled_bugs && strstr(enabled_bugs, name); }
static long setting(const char *name, long fallback) { return getenv(name) ? atol(getenv(name)) : fallback; }
static bool equals(const char *a, const char *b) { return !strcmp(a, b); }
static bool starts_with(const char *text, const char *start) { return !strncmp(text, start, strlen(start)); }
static char *next_word(char **rest) { return *rest ? strsep(rest, " ") : ""; }

static long clock_ms(void) {
    struct timespec t;
    clock_gettime(CLOCK_REALTIME, &t);
    return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static unsigned checksum(const char *text) {
    unsigned sum = 2166136261;
    while (*text) sum = (sum ^ *text++) * 16777619;
    return sum;
}

static bool write_all(int fd, const char *bytes, long size) {
    for (long n; size > 0; bytes += n, size -= n)
        if ((n = write(fd, bytes, size)) <= 0) return 0;
    return 1;
}

static int listen_at(int port) {
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in addr = {AF_INET, htons(port)};
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    if (bind(fd, (void *)&addr, sizeof addr) || listen(fd, 512)) panic("cannot listen: %m\n");
    return fd;
}

// ---- A table. On the disk: a base, a delta with all changes since the base, and a WAL with those since the delta.
// A record is a line: CHECKSUM SEQUENCE KEY VALUE KEY VALUE..., where the value "-" is a tombstone.

typedef struct {
    char *key, *value;
    long sequence, hidden_until, count;
} Row;
static Row rows[MAX_ROWS], *buckets[2 * MAX_ROWS];
static int row_count, wal = -1, data_dir, wal_records, flushes;
static long sequence, base_sequence, now;
static char base_name[MAX_NAME], delta_name[MAX_NAME], wal_name[MAX_NAME], new_name[MAX_NAME];

#define EACH_ROW(r) for (Row *r = rows; r < rows + row_count; r++)

static Row *row(const char *prefix, const char *name) {
    char key[2 * MAX_NAME];
    snprintf(key, sizeof key, "%s%s", prefix, name);
    unsigned i = checksum(key) % (2 * MAX_ROWS);
    for (; buckets[i]; i = (i + 1) % (2 * MAX_ROWS))
        if (equals(buckets[i]->key, key)) return buckets[i];
    if (row_count == MAX_ROWS) panic("the table is full\n");
    rows[row_count].key = strdup(key);
    return buckets[i] = &rows[row_count++];
}

static void apply(long number, char *pairs) {
    while (pairs && *pairs) {
        Row *r = row("", next_word(&pairs));
        char *value = next_word(&pairs);
        free(r->value);
        *r = (Row){r->key, equals(value, "-") ? NULL : strdup(value), number};
    }
    if (number > sequence) sequence = number;
}

static int format_record(char *to, long number, const char *pairs) {
    static char text[MAX_LINE];
    snprintf(text, MAX_LINE, "%ld %s", number, pairs);
    return sprintf(to, "%08x %s\n", checksum(text), text);
}

static void sync_file(int fd) {
    if (fsync(fd)) panic("cannot sync: %m\n");
}

static void write_table(const char *name, long after) {
    static char bytes[1 << 23], pair[MAX_LINE];
    long size = format_record(bytes, sequence, "");
    EACH_ROW(r) {
        if (r->sequence <= after || (!r->value && name == base_name)) continue;
        snprintf(pair, MAX_LINE, "%s %s", r->key, r->value ?: "-");
        size += format_record(bytes + size, r->sequence, pair);
    }
    int fd = open(new_name, O_WRONLY | O_CREAT | O_TRUNC, 0644);
    if (!write_all(fd, bytes, size)) panic("cannot write: %m\n");
    sync_file(fd);
    close(fd);
    if (rename(new_name, name)) panic("cannot rename: %m\n");
    sync_file(data_dir);
}

static void new_wal(void) {
    if (wal >= 0) close(wal);
    unlink(wal_name);
    wal = open(wal_name, O_WRONLY | O_CREAT | O_EXCL | O_APPEND, 0644);
    sync_file(data_dir);
    wal_records = 0;
}

static void compact(void) {
    bool is_full = flushes++ % 4 == 0;
    write_table(is_full ? base_name : delta_name, is_full ? 0 : base_sequence);
    if (is_full) base_sequence = sequence;
    new_wal();
    log_line("%s compaction up to %ld\n", is_full ? "full" : "partial", sequence);
}

static void commit(const char *format, ...) {
    static char pairs[MAX_LINE], line[2 * MAX_LINE];
    va_list values;
    va_start(values, format);
    vsnprintf(pairs, MAX_LINE, format, values);
    va_end(values);
    if (!write_all(wal, line, format_record(line, sequence + 1, pairs))) panic("cannot write: %m\n");
    sync_file(wal);
    apply(sequence + 1, pairs);
    if (++wal_records >= flush_every) compact();
}

// Applies the records up to the first torn one, except those that earlier files already contained.
static void load(const char *name) {
    int fd = open(name, O_RDONLY);
    struct stat status;
    if (fd < 0 || fstat(fd, &status)) return;
    char *bytes = calloc(status.st_size + 1, 1), *rest = bytes;
    for (long size = 0, n; size < status.st_size; size += n)
        if ((n = read(fd, bytes + size, status.st_size - size)) <= 0) panic("cannot read: %m\n");
    close(fd);
    for (long loaded_sequence = sequence; strchr(rest, '\n');) {
        char *line = strsep(&rest, "\n");
        unsigned sum = strtoul(next_word(&line), NULL, 16);
        if (!line || sum != checksum(line)) break;
        long number = atol(next_word(&line));
        if (number > loaded_sequence) apply(number, line);
    }
    free(bytes);
}

static void recover(void) {
    sprintf(base_name, "%s.base", role), sprintf(delta_name, "%s.delta", role);
    sprintf(wal_name, "%s.wal", role), sprintf(new_name, "%s.new", role);
    data_dir = open(".", O_RDONLY);
    load(base_name);
    base_sequence = sequence;
    load(delta_name);
    load(wal_name);
    write_table(delta_name, base_sequence);
    new_wal();
    log_line("recovered up to %ld\n", sequence);
}

static void sweep(void) {
    DIR *dir = opendir(".");
    int removed = 0;
    for (struct dirent *file; (file = readdir(dir));) {
        bool is_live =
            equals(file->d_name, base_name) || equals(file->d_name, delta_name) || equals(file->d_name, wal_name);
        if (!is_live && starts_with(file->d_name, role)) removed += !unlink(file->d_name);
    }
    closedir(dir);
    log_line("swept %d leftover files\n", removed);
}

// ---- Servers with one thread. A request is a line, VERB KEY ID ARGUMENT..., and so is its answer.

typedef struct {
    int fd, size;
    char *bytes;
    long waits_until;
} Slot;
static Slot slots[MAX_SLOTS];
static int slot_count;

static void answer(Slot *to, const char *format, ...) {
    static char line[MAX_LINE];
    va_list values;
    va_start(values, format);
    int size = vsnprintf(line, MAX_LINE - 1, format, values);
    va_end(values);
    line[size++] = '\n';
    write_all(to->fd, line, size);
}

// `tick` runs the due timers, and returns the time of the next one.
static void serve(int port, void handle(Slot *, char *, char *, char *, char *), long tick(void)) {
    static struct pollfd fds[MAX_SLOTS + 1];
    int listener = listen_at(port);
    fcntl(listener, F_SETFL, O_NONBLOCK);
    for (now = clock_ms();;) {
        int wait = tick ? tick() - now : -1, count = slot_count;
        for (int i = 0; i <= count; i++) fds[i] = (struct pollfd){i < count ? slots[i].fd : listener, POLLIN};
        poll(fds, count + (count < MAX_SLOTS), wait);
        if (tick) now = clock_ms();
        for (int i = count - 1; i >= 0; i--) {
            if (!fds[i].revents) continue;
            Slot *s = &slots[i];
            int n = read(s->fd, s->bytes + s->size, MAX_LINE - s->size);
            if (n <= 0) {
                close(s->fd), free(s->bytes);
                *s = slots[--slot_count];
                continue;
            }
            s->size += n;
            for (char *end; (end = memchr(s->bytes, '\n', s->size));) {
                *end++ = 0;
                char *rest = s->bytes, *verb = next_word(&rest), *key = next_word(&rest), *id = next_word(&rest);
                handle(s, verb, key, id, rest);
                memmove(s->bytes, end, s->size -= end - s->bytes);
            }
        }
        int fd = fds[count].revents ? accept(listener, NULL, NULL) : -1;
        if (fd >= 0) slots[slot_count++] = (Slot){fd, 0, malloc(MAX_LINE)};
    }
}

static void store(Slot *from, char *verb, char *key, char *id, char *rest) {
    static long booked_at;  // Nobody reads a ledger while the workers catch up.
    if (equals(verb, "GET") && starts_with(key, "ledgers/") && now - booked_at < 5000) return answer(from, "BUSY");
    if (equals(verb, "GET")) return answer(from, "VALUE %s", row("", key)->value ?: "-");
    if (equals(verb, "FIRST")) {
        EACH_ROW(r) if (r->value && starts_with(r->key, key)) return answer(from, "KEY %s", r->key + strlen(key));
        return answer(from, "NONE");
    }
    if (row("done/", id)->value) return answer(from, "OK");
    if (equals(verb, "SET")) {
        commit("done/%s 1 %s %s", id, key, rest);
    } else if (equals(verb, "APPEND")) {  // Further pairs belong to the same transaction.
        commit("done/%s 1 %s %s,%s", id, key, row("", key)->value ?: "", rest);
    } else {
        long token = 0, until = 0;
        char holder[MAX_NAME] = "";
        sscanf(row("lease/", key)->value ?: "", "%ld,%ld,%63s", &token, &until, holder);
        if (equals(verb, "LOCK")) {
            if (!equals(holder, id)) {
                if (now < until) return answer(from, "BUSY");
                if (token) log_line("the lease of %s has expired\n", key);
                commit("lease/%s %ld,%ld,%s", key, token = sequence + 1, now + lease_ms, id);
            }
            return answer(from, "GRANTED %ld %s", token, row("", key)->value ?: "");
        }
        bool holds_lease = atol(next_word(&rest)) == token;  // UNLOCK, with the new value
        // BUG no-fence
        if (bug_enabled("no-fence")) holds_lease = 1;
        // END
        if (!holds_lease) return answer(from, "FENCED");
        commit("done/%s 1 lease/%s - %s %s", id, key, key, rest);
        booked_at = now;
    }
    answer(from, "OK");
}

static long store_tick(void) {
    static long due;
    if (now < due) return due;
    if (due) sweep();
    return due = now + sweep_ms;
}

static void queue(Slot *from, char *verb, char *job, char *id, char *rest) {
    if (equals(verb, "TAKE")) {
        from->waits_until = now + LONG_POLL_MS;
        return;
    }
    commit("%s %s", job, equals(verb, "PUSH") ? "1" : "-");
    answer(from, "OK");
}

static Row *next_job(long *due) {
    EACH_ROW(r) {
        if (r->value && r->hidden_until <= now) return r;
        if (r->value && r->hidden_until < *due) *due = r->hidden_until;
    }
    return NULL;
}

static long queue_tick(void) {
    long due = now + 10 * LONG_POLL_MS;
    for (Slot *s = slots; s < slots + slot_count; s++) {
        if (!s->waits_until) continue;
        Row *job = next_job(&due);
        if (job) {
            if (job->count++) log_line("delivers %s again\n", job->key);
            job->hidden_until = now + visibility_ms;
            answer(s, "JOB %s", job->key);
        } else if (s->waits_until <= now) {
            answer(s, "NONE");
        } else {
            if (s->waits_until < due) due = s->waits_until;
            continue;
        }
        s->waits_until = 0;
    }
    return due;
}

// A miss returns a token for the fill, which the next eviction invalidates.
static void cache(Slot *from, char *verb, char *key, char *id, char *rest) {
    Row *r = row("", key);
    if (equals(verb, "LOOKUP"))
        return r->value ? answer(from, "HIT %s", r->value) : answer(from, "MISS %lu", incarnation + r->count);
    if (equals(verb, "EVICT")) {
        free(r->value), r->value = NULL, r->count++;
    } else {
        bool is_fresh = strtoul(next_word(&rest), NULL, 10) == incarnation + r->count;
        // BUG stale-fill
        if (bug_enabled("stale-fill")) is_fresh = 1;
        // END
        if (is_fresh) free(r->value), r->value = strdup(next_word(&rest));
    }
    answer(from, "OK");
}

// ---- Calls: a pool of connections, a time-out, and one retry under the same id.

typedef struct {
    const char *host;
    int port, extra_timeout_ms, idle[POOL_SIZE], idle_count;
    struct sockaddr_in addr;
} Service;
typedef enum { DONE, NOT_SENT, UNKNOWN } Outcome;
static Service store_service = {"store", STORE_PORT}, queue_service = {"queue", QUEUE_PORT},
               cache_service = {"cache", CACHE_PORT};
static Service job_feed = {"queue", QUEUE_PORT, LONG_POLL_MS};
static pthread_mutex_t pools = PTHREAD_MUTEX_INITIALIZER;

static void resolve(Service *s) {
    struct addrinfo *found;
    while (getaddrinfo(s->host, NULL, &(struct addrinfo){.ai_family = AF_INET, .ai_socktype = SOCK_STREAM}, &found))
        sleep(1);
    s->addr = *(struct sockaddr_in *)found->ai_addr;
    s->addr.sin_port = htons(s->port);
}

static void set_timeout(int fd, int option, long ms) {
    setsockopt(fd, SOL_SOCKET, option, &(struct timeval){ms / 1000, ms % 1000 * 1000}, sizeof(struct timeval));
}

static int dial(Service *s) {
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    set_timeout(fd, SO_SNDTIMEO, timeout_ms);
    set_timeout(fd, SO_RCVTIMEO, timeout_ms + s->extra_timeout_ms);
    // BUG half-open
    if (bug_enabled("half-open") && s == &job_feed) set_timeout(fd, SO_RCVTIMEO, 0);
    // END
    return connect(fd, (void *)&s->addr, sizeof s->addr) ? close(fd), -1 : fd;
}

static int take_from_pool(Service *s) {
    pthread_mutex_lock(&pools);
    int fd = s->idle_count ? s->idle[--s->idle_count] : -1;
    pthread_mutex_unlock(&pools);
    return fd < 0 ? dial(s) : fd;
}

static void return_to_pool(Service *s, int fd) {
    pthread_mutex_lock(&pools);
    bool has_room = s->idle_count < POOL_SIZE;
    if (has_room) s->idle[s->idle_count++] = fd;
    pthread_mutex_unlock(&pools);
    if (!has_room) close(fd);
}

static void new_id(char *id) {
    static long last;
    // BUG id-race
    if (bug_enabled("id-race")) {
        long next = *(volatile long *)&last + 1;
        sprintf(id, "%lx-%ld", incarnation, next);
        *(volatile long *)&last = next;
        return;
    }
    // END
    sprintf(id, "%lx-%ld", incarnation, __atomic_add_fetch(&last, 1, __ATOMIC_RELAXED));
}

static bool read_line(int fd, char *line) {
    for (int size = 0, n; (n = read(fd, line + size, MAX_LINE - 1 - size)) > 0;) {
        line[size += n] = 0;
        if (strchr(line, '\n')) return *strchr(line, '\n') = 0, 1;
        // BUG short-read
        if (bug_enabled("short-read")) return 1;
        // END
    }
    return 0;
}

static Outcome call(Service *s, char *reply, const char *verb, const char *key, const char *format, ...) {
    char id[MAX_NAME], line[MAX_LINE];
    Outcome outcome = NOT_SENT;
    new_id(id);
    for (int attempt = 0; attempt < ATTEMPTS && !(attempt && stopping); attempt++) {
        if (attempt) log_line("retries %s at %s\n", verb, s->host), usleep(100000);
        // BUG blind-retry
        if (bug_enabled("blind-retry")) new_id(id);
        // END
        int fd = attempt ? dial(s) : take_from_pool(s);
        if (fd < 0) continue;
        va_list values;
        va_start(values, format);
        int size = sprintf(line, "%s %s %s ", verb, key, id);
        size += vsprintf(line + size, format, values);
        va_end(values);
        line[size++] = '\n';
        outcome = UNKNOWN, errno = 0;
        if (write_all(fd, line, size) && read_line(fd, reply)) return return_to_pool(s, fd), DONE;
        // BUG dirty-pool
        if (bug_enabled("dirty-pool") && errno == EAGAIN) {
            return_to_pool(s, fd);
            continue;
        }
        // END
        close(fd);
    }
    *reply = 0;
    return outcome;
}

// ---- The API: a thread for each connection. 503 means not done, and 500 unknown.

static int status_of(Outcome outcome) { return outcome == DONE ? 200 : outcome == NOT_SENT ? 503 : 500; }

// A profile is its number with padding. One in eight has 20 kB.
static int profile_size(long number) { return number % 8 ? 40 : 20000; }

static int change_profile(const char *key, const char *number) {
    char reply[MAX_LINE], text[MAX_LINE];
    int size = sprintf(text, "%s", number ?: "-");
    while (number && size < profile_size(atol(number))) text[size++] = 'x';
    text[size] = 0;
    Outcome outcome = call(&store_service, reply, "SET", key, "%s", text);
    if (outcome == NOT_SENT) return 503;
    return call(&cache_service, reply, "EVICT", key, "") == DONE ? status_of(outcome) : 500;
}

static int read_profile(const char *key, char *body) {
    char cached[MAX_LINE], stored[MAX_LINE], reply[MAX_LINE], *text = cached + 4;
    call(&cache_service, cached, "LOOKUP", key, "");
    if (!starts_with(cached, "HIT ")) {
        if (call(&store_service, stored, "GET", key, "") != DONE || !starts_with(stored, "VALUE ")) return 503;
        text = stored + 6;
        if (starts_with(cached, "MISS ")) call(&cache_service, reply, "FILL", key, "%s %s", cached + 5, text);
    }
    if (equals(text, "-")) return 404;
    sprintf(body, (int)strlen(text) == profile_size(atol(text)) ? "\"%ld\"" : "\"damaged\"", atol(text));
    return 200;
}

static bool publish(const char *job) {
    char reply[MAX_LINE], key[2 * MAX_NAME];
    snprintf(key, sizeof key, "outbox/%s", job);
    return call(&queue_service, reply, "PUSH", job, "") == DONE && call(&store_service, reply, "SET", key, "-") == DONE;
}

static int order(const char *key, const char *number) {
    char reply[MAX_LINE], job[MAX_NAME], outbox[2 * MAX_NAME];
    snprintf(job, MAX_NAME, "%s/%s", strchr(key, '/') + 1, number);
    sprintf(outbox, "outbox/%s 1", job);
    // BUG dual-write
    if (bug_enabled("dual-write")) *outbox = 0;
    // END
    Outcome outcome = call(&store_service, reply, "APPEND", key, "%s %s", number, outbox);
    if (outcome == DONE) publish(job);
    return status_of(outcome);
}

static int read_list(const char *key, char *body) {
    char reply[MAX_LINE];
    if (call(&store_service, reply, "GET", key, "") != DONE || !starts_with(reply, "VALUE ")) return 503;
    sprintf(body, "[%s]", reply + 7);
    return 200;
}

static void *relay(void *unused) {
    for (char reply[MAX_LINE];;) {
        usleep(RELAY_MS * 1000);
        while (call(&store_service, reply, "FIRST", "outbox/", "") == DONE && starts_with(reply, "KEY ") &&
               publish(reply + 4))
            log_line("relayed %s\n", reply + 4);
    }
}

// Requests have no body: METHOD /KIND/KEY?NUMBER
static void *serve_http(void *connection) {
    int fd = (long)connection;
    char request[2048], body[MAX_LINE], response[MAX_LINE];
    for (int size = 0, n; (n = read(fd, request + size, sizeof request - 1 - size)) > 0;) {
        request[size += n] = 0;
        if (!strstr(request, "\r\n\r\n")) continue;
        size = *body = 0;
        char *rest = request, *method = next_word(&rest), *number = next_word(&rest) + 1, *key = strsep(&number, "?");
        int status = equals(method, "POST")          ? order(key, number)
                     : !equals(method, "GET")        ? change_profile(key, number)
                     : starts_with(key, "profiles/") ? read_profile(key, body)
                                                     : read_list(key, body);
        if (!write_all(fd, response,
                       sprintf(response, "HTTP/1.1 %d -\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body)))
            break;
    }
    close(fd);
    return NULL;
}

static void api(void) {
    pthread_t thread;
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, 3 << 19); // ThreadSanitizer takes half of it.
    pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
    resolve(&store_service), resolve(&queue_service), resolve(&cache_service);
    pthread_create(&thread, &attributes, relay, NULL);
    for (long listener = listen_at(API_PORT), fd;;)
        if ((fd = accept(listener, NULL, NULL)) >= 0 && pthread_create(&thread, &attributes, serve_http, (void *)fd))
            close(fd);
}

// ---- A worker enters each order into the ledger of its account, once, under a lease. SIGTERM ends it.

static bool book(const char *job) {
    char reply[MAX_LINE], ledger[MAX_LINE], key[MAX_NAME], entry[MAX_NAME];
    const char *number = strchr(job, '/') + 1;
    sprintf(key, "ledgers/%.*s", (int)(number - 1 - job), job);
    for (long ms = 20; call(&store_service, reply, "LOCK", key, "") == DONE && equals(reply, "BUSY") && !stopping;
         ms *= ms < 2000 ? 2 : 1)
        usleep(ms * 1000);
    char *rest = reply;
    if (!equals(next_word(&rest), "GRANTED")) return 0;
    long token = atol(next_word(&rest));
    int size = sprintf(ledger, "%s,", next_word(&rest));
    sprintf(entry, ",%s,", number);
    if (strstr(ledger, entry))
        ledger[size - 1] = 0;
    else
        strcat(ledger, number);
    return call(&store_service, reply, "UNLOCK", key, "%ld %s", token, ledger) == DONE && equals(reply, "OK");
}

static void stop(int signal) { stopping = 1; }

static void worker(void) {
    char taken[MAX_LINE], reply[MAX_LINE], *job = taken + 4;
    sigaction(SIGTERM, &(struct sigaction){.sa_handler = stop}, NULL);
    resolve(&store_service), resolve(&queue_service), resolve(&job_feed);
    while (!stopping) {
        if (call(&job_feed, taken, "TAKE", "jobs", "") != DONE && !stopping) usleep(500000);
        if (!starts_with(taken, "JOB ")) continue;
        // BUG early-ack
        if (bug_enabled("early-ack")) {
            call(&queue_service, reply, "ACK", job, "");
            while (!book(job)) usleep(500000);
            continue;
        }
        // END
        bool is_done = book(job);
        // BUG ack-on-stop
        if (bug_enabled("ack-on-stop") && stopping) is_done = 1;
        // END
        if (is_done)
            call(&queue_service, reply, "ACK", job, "");
        else
            log_line("could not book %s\n", job);
    }
}

int main(int argc, char **argv) {
    if (argc != 3 || chdir(argv[2])) panic("usage: app store|queue|cache|api|worker DATA\n");
    role = argv[1], enabled_bugs = getenv("BUG");
    timeout_ms = setting("TIMEOUT_MS", 2000), lease_ms = setting("LEASE_MS", 30000),
    visibility_ms = setting("VISIBILITY_MS", 30000);
    sweep_ms = setting("SWEEP_MS", 300000), flush_every = setting("FLUSH_EVERY", 100);
    if (getrandom(&incarnation, 6, 0) != 6) panic("no random numbers: %m\n");
    signal(SIGPIPE, SIG_IGN);
    if (equals(role, "store")) recover(), serve(STORE_PORT, store, store_tick);
    if (equals(role, "queue")) recover(), serve(QUEUE_PORT, queue, queue_tick);
    if (equals(role, "cache")) serve(CACHE_PORT, cache, NULL);
    if (equals(role, "api")) api();
    worker();
}
