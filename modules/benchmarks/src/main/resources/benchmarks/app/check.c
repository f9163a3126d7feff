// check HISTORY: checks the application's guarantees. An operation with an unknown outcome may happen at any later
// time.
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct {
    char *f, *key, *argument, *result, *process, outcome;
    int began, ended;
} Operation;  // outcome: o, f or i
static Operation operations[1 << 17];
static int count;

#define EACH(o) for (Operation *o = operations; o < operations + count; o++)
#define OF_KEY(o, other) EACH(o) if (equals(o->key, other->key))
#define VIOLATED(kind, a, b, format, ...)                                                                       \
    (printf("{\"kind\":\"%s\",\"wait\":%s,\"operations\":[%d,%d],\"sentence\":\"" format "\"}\n", kind,         \
            may_be_late(kind) ? "true" : "false", a->began, b->began, __VA_ARGS__),                             \
     exit(1))

static bool equals(const char *a, const char *b) { return !strcmp(a, b); }

static bool may_be_late(const char *kind) { return equals(kind, "lost") || equals(kind, "not booked"); }

// Returns the value of a JSON field, without its quotes or brackets.
static char *field(const char *line, const char *name) {
    char start[32];
    int size = sprintf(start, "\"%s\":", name);
    const char *at = strstr(line, start);
    if (!at) return "null";
    at += size;
    return *at == '"' || *at == '[' ? strndup(at + 1, strcspn(at + 1, *at == '"' ? "\"" : "]"))
                                    : strndup(at, strcspn(at, ",}"));
}

static int occurrences(const char *list, const char *number) {
    int times = 0;
    for (size_t size; *list; list += size + !!list[size]) {
        size = strcspn(list, ",");
        times += size == strlen(number) && !strncmp(list, number, size);
    }
    return times;
}

// A read must return a change that has not failed, and that no acknowledged change had replaced before the read began.
static void check_read(Operation *read) {
    Operation *latest = NULL, *source = NULL;
    bool is_absent = equals(read->result, "null");
    OF_KEY(o, read) if ((equals(o->f, "save") || equals(o->f, "remove")) && o->ended < read->began) latest = o;
    if (is_absent && !latest) return;
    OF_KEY(o, read) {
        if (o->began > read->ended ||
            !(is_absent ? equals(o->f, "remove") : equals(o->f, "save") && equals(o->argument, read->result)))
            continue;
        if (o->outcome != 'f' && (!latest || o->ended > latest->began)) return;
        source = o;
    }
    if (!is_absent && !source)
        VIOLATED("never saved", read, read, "profile %s was %s, which nobody saved there", read->key, read->result);
    if (!is_absent && source->outcome == 'f')
        VIOLATED("failed but done", source, read, "profile %s was %s, whose save had failed", read->key, read->result);
    VIOLATED("stale", latest, read, "profile %s was %s after a later %s", read->key, read->result, latest->f);
}

// The list of orders and the ledger have each acknowledged order once, and no failed one.
static void check_list(Operation *list) {
    OF_KEY(o, list) {
        if (!equals(o->f, "order")) continue;
        int times = occurrences(list->result, o->argument);
        if (times > 1)
            VIOLATED("twice", o, list, "order %s is %d times in the %s of %s", o->argument, times, list->f, o->key);
        if (times && o->outcome == 'f')
            VIOLATED("failed but done", o, list, "order %s failed, and is in the %s of %s", o->argument, list->f,
                     o->key);
        if (!times && o->ended < list->began)
            VIOLATED(equals(list->f, "ledger") ? "not booked" : "lost", o, list, "order %s is not in the %s of %s",
                     o->argument, list->f, o->key);
    }
}

int main(int argc, char **argv) {
    FILE *history = fopen(argv[argc - 1], "r");
    char *line = NULL;
    for (size_t capacity; getline(&line, &capacity, history) > 0;) {
        char *process = field(line, "process"), *type = field(line, "type");
        int index = atoi(field(line, "index"));
        if (equals(process, "nemesis")) continue;
        if (equals(type, "invoke")) {
            operations[count++] = (Operation){
                field(line, "f"), field(line, "key"), field(line, "value"), "", process, 'i', index, INT_MAX};
            continue;
        }
        Operation *o = operations + count - 1;
        while (!equals(o->process, process)) o--;
        if ((o->outcome = *type) == 'o') o->ended = index, o->result = field(line, "value");
    }
    int ledgers = 0;
    EACH(o) {
        if (o->outcome != 'o') continue;
        if (equals(o->f, "read")) check_read(o);
        if (equals(o->f, "orders") || equals(o->f, "ledger")) check_list(o);
        ledgers += equals(o->f, "ledger");
    }
    printf("%d operations, and %d ledgers read\n", count, ledgers);
    return ledgers ? 0 : 2;
}
