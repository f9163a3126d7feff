package dev.ordeal.checker.model;

import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Vocabulary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What people call the operations that several models have: the model's name, and the others.
final class Also {
    static final String READ = "read: get fetch load lookup find select query retrieve";
    static final String GET = "get: fetch load lookup find select query retrieve";
    static final String WRITE = "write: put set store save update assign";
    static final String PUT = "put: set store save update insert upsert post assign";
    static final String DELETE = "delete: del remove rm erase unset";
    static final String EXISTS = "exists: exist has has-key contains contains-key head";
    static final String CAS =
            "cas: compare-and-set compare-and-swap compare-and-exchange check-and-set";
    static final String INCREMENT = "increment: incr inc incrby";
    static final String DECREMENT = "decrement: decr dec decrby subtract";
    static final String ENQUEUE =
            "enqueue: enq send offer add put produce publish submit append lpush rpush";
    static final String DEQUEUE =
            "dequeue: deq receive recv take get remove consume fetch lpop rpop blpop brpop";
    static final String SIZE = "size: length count llen";
    static final String PEEK = "peek: front top head";
    static final String ACQUIRE = "acquire: lock take obtain try-lock wait enter reserve";
    static final String RELEASE = "release: unlock free signal leave";
    static final String REFRESH = "refresh: extend keep-alive heartbeat";

    private Also() {}

    /// The model's names, by the others.
    static Map<String, String> names(List<String> lines) {
        Map<String, String> names = new HashMap<>();
        for (String line : lines) {
            int colon = line.indexOf(':');
            for (String other : line.substring(colon + 2).split(" ", -1)) {
                names.putIfAbsent(other, line.substring(0, colon));
            }
        }
        return names;
    }

    /// The same words, where operations answer what is usual for their names, or what these lines say: `"ELEMENTS: read"`.
    static Vocabulary withReplies(Vocabulary words, String... unusual) {
        Map<String, Reply> replies = new HashMap<>();
        words.operations().keySet().forEach(f -> replies.put(f, Reply.usual(f)));
        names(List.of(unusual)).forEach((f, reply) -> replies.put(f, Reply.valueOf(reply)));
        return new Vocabulary(words.operations(), words.synonyms(), replies);
    }
}
