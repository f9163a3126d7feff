package dev.ordeal.checker.history;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/// The list of formats of histories.
public final class Formats {
    /// One JSON object in each line, as our own runs write it.
    public static final HistoryFormat JSONL = new JsonlFormat("jsonl");

    /// Jepsen's `history.edn` and Knossos's test data: a vector of maps, or a map in each line.
    public static final HistoryFormat JEPSEN_EDN = new ForeignFormat("jepsen-edn");

    /// Jepsen's operations as JSON: an array, or an object in each line.
    public static final HistoryFormat JEPSEN_JSON = new ForeignFormat("jepsen-json");

    /// Lines of Jepsen's log, `INFO  jepsen.util - 0 :invoke :read nil`, as in Porcupine's etcd data.
    public static final HistoryFormat JEPSEN_LOG = new ForeignFormat("jepsen-log");

    /// Jepsen's `history.txt`: process, type, function, value and error, one operation in each line.
    public static final HistoryFormat JEPSEN_TXT = new ForeignFormat("jepsen-txt");

    /// Porcupine's key/value data: one EDN map with `:key` in each line.
    public static final HistoryFormat PORCUPINE_KV = new ForeignFormat("porcupine-kv");

    /// One JSON object for each operation, with the times of its call and its return.
    public static final HistoryFormat OPERATIONS = new ForeignFormat("operations");

    /// The `operations.json` of etcd's robustness tests.
    public static final HistoryFormat ETCD = new ForeignFormat("etcd");

    /// TiPocket's `history.log`: a JSON object for each `call` and `return`.
    public static final HistoryFormat TIPOCKET = new ForeignFormat("tipocket");

    static final ForeignFormats FOREIGN =
            ServiceLoader.load(ForeignFormats.class, new FirstJarLoader())
                    .findFirst()
                    .orElseThrow(() ->
                            new IllegalStateException(
                                    "META-INF/services of ordeal-checker is missing: keep it when you repack the jar"));

    private static final List<HistoryFormat> CONSTANTS =
            List.of(
                    PORCUPINE_KV,
                    ETCD,
                    JEPSEN_EDN,
                    JEPSEN_JSON,
                    TIPOCKET,
                    OPERATIONS,
                    JSONL,
                    JEPSEN_TXT,
                    JEPSEN_LOG);

    private Formats() {}

    /// Formats of other jars come first, so that they can claim files that one of ours would also recognize.
    public static List<HistoryFormat> all() {
        var others =
                ServiceLoader.load(HistoryFormat.class).stream().map(ServiceLoader.Provider::get);
        return Stream.concat(others, FOREIGN.formats().stream().map(Formats::constant)).toList();
    }

    /// The constant for a format, if it has one: callers compare what was recognized with it.
    private static HistoryFormat constant(HistoryFormat format) {
        for (HistoryFormat constant : CONSTANTS) {
            if (constant.name().equals(format.name())) {
                return constant;
            }
        }
        return format;
    }

    public static Optional<HistoryFormat> named(String name) {
        return all().stream().filter(format -> format.name().equals(name)).findFirst();
    }

    public static List<String> names() {
        return all().stream().map(HistoryFormat::name).sorted().toList();
    }
}
