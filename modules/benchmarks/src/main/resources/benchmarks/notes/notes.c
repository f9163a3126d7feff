// notes api|store: an HTTP service that keeps lists of notes in a small store with the protocol of Redis.
#define _GNU_SOURCE
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX_TEXT = 65536, MAX_KEYS = 4096, PAGE = 100 };

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct entry { char *key, *text; } entries[MAX_KEYS];
static struct addrinfo *store_address;

static int bug(const char *name) { return !strcmp(getenv("BUG"), name); }

// Needs the lock.
static struct entry *entry_of(const char *key) {
    struct entry *entry = entries;
    while (entry->key && strcmp(entry->key, key)) entry++;
    if (!entry->key) *entry = (struct entry){strdup(key), calloc(1, MAX_TEXT)};
    return entry;
}

static int read_bulk(FILE *in, char *text) {
    size_t length;
    if (!fgets(text, 32, in) || sscanf(text, "$%zu", &length) != 1 || length + 2 > MAX_TEXT) return 0;
    if (fread(text, 1, length + 2, in) != length + 2) return 0;
    text[length] = 0;
    return 1;
}

// Each command has a key and a text, and returns what the key had before.
static void *store(void *connection) {
    char verb[MAX_TEXT], key[MAX_TEXT], text[MAX_TEXT], before[MAX_TEXT];
    if (fgets(verb, 32, connection) && read_bulk(connection, verb) && read_bulk(connection, key) && read_bulk(connection, text)) {
        pthread_mutex_lock(&lock);
        char *stored = entry_of(key)->text;
        strcpy(before, stored);
        snprintf(stored, MAX_TEXT, "%s%s", !strcmp(verb, "GET") || !strcmp(verb, "APPEND") ? before : "", text);
        pthread_mutex_unlock(&lock);
        dprintf(fileno(connection), "$%zu\r\n%s\r\n", strlen(before), before);
    }
    fclose(connection);
    return NULL;
}

static int call(const char *verb, const char *list, const char *key, const char *text, char *before) {
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    struct timeval timeout = {5};
    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    FILE *in = fdopen(fd, "r");
    int ok = !connect(fd, store_address->ai_addr, store_address->ai_addrlen)
        && dprintf(fd, "*3\r\n$%zu\r\n%s\r\n$%zu\r\n%s:%s\r\n$%zu\r\n%s\r\n",
                   strlen(verb), verb, strlen(list) + 1 + strlen(key), list, key, strlen(text), text) > 0
        && read_bulk(in, before);
    fclose(in);
    return ok;
}

// A comma precedes each note.
static int count(const char *notes) {
    int commas = 0;
    while (*notes) commas += *notes++ == ',';
    return commas;
}

static int add(const char *key, const char *note) {
    char notes[2 * MAX_TEXT], unused[MAX_TEXT];
    // BUG lost-update
    if (bug("lost-update")) return call("GET", "notes", key, "", notes) && call("SET", "notes", key, strcat(notes, note), unused);
    // END
    if (!call("APPEND", "notes", key, note, notes)) return 0;
    // BUG archive-gap
    if (bug("archive-gap") && count(notes) == PAGE)
        return call("GETDEL", "notes", key, "", notes) && call("APPEND", "archive", key, notes, unused);
    // END
    // BUG first-page
    pthread_mutex_lock(&lock);
    char *is_loaded = entry_of(key)->text;
    int reloads = bug("first-page") && !*is_loaded && count(notes) > PAGE;
    *is_loaded = 1;
    pthread_mutex_unlock(&lock);
    while (reloads && count(notes) > PAGE) *strrchr(notes, ',') = 0;
    if (reloads) return call("SET", "notes", key, strcat(notes, note), unused);
    // END
    return 1;
}

static void *api(void *connection) {
    char line[512] = "", key[100], value[100], note[110], notes[2 * MAX_TEXT] = "";
    int fields = fgets(line, sizeof line, connection) ? sscanf(line, "%*s /%99[^? ]?%99s", key, value) : 0;
    while (strcmp(line, "\r\n") && fgets(line, sizeof line, connection)) continue;
    if (fields > 0 && !strcmp(line, "\r\n")) {
        int ok = fields == 2
            ? sprintf(note, ",\"%s\"", value) && add(key, note)
            : call("GET", "notes", key, "", notes) && call("GET", "archive", key, "", notes + strlen(notes));
        const char *rows = ok && *notes ? notes + 1 : "";
        dprintf(fileno(connection), "HTTP/1.0 %d -\r\nContent-Length: %zu\r\n\r\n[%s]", ok ? 200 : 504, strlen(rows) + 2, rows);
    }
    fclose(connection);
    return NULL;
}

int main(int argc, char **argv) {
    int is_api = !strcmp(argv[1], "api"), on = 1, listener = socket(AF_INET, SOCK_STREAM, 0);
    signal(SIGPIPE, SIG_IGN);
    while (is_api && getaddrinfo("store", "6379", &(struct addrinfo){.ai_family = AF_INET}, &store_address)) sleep(1);
    struct sockaddr_in address = {AF_INET, htons(is_api ? 8000 : 6379)};
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(listener, (struct sockaddr *)&address, sizeof address) || listen(listener, 128)) return 1;
    for (;;) {
        pthread_t thread;
        FILE *connection = fdopen(accept(listener, NULL, NULL), "r");
        if (connection && !pthread_create(&thread, NULL, is_api ? api : store, connection)) pthread_detach(thread);
    }
}
