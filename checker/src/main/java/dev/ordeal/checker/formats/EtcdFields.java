package dev.ordeal.checker.formats;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Knows which fields of etcd's requests the model `etcd` reads. Other versions of etcd's tests may write more.
final class EtcdFields {
    private static final Set<String> OF_STEP = Set.of("Type", "Range", "Put", "Delete");

    /// By the name of an object: its known fields. The tests revoke each lease themselves, long before its `TTL` is over.
    private static final Map<String, Set<String>> KNOWN =
            Map.ofEntries(
                    Map.entry(
                            "Input",
                            Set.of(
                                    "Type",
                                    "Range",
                                    "Txn",
                                    "LeaseGrant",
                                    "LeaseRevoke",
                                    "Compact",
                                    "Defragment")),
                    Map.entry("Range", Set.of("Start", "End", "Limit", "Revision", "KeysOnly")),
                    Map.entry(
                            "Txn",
                            Set.of("Conditions", "OperationsOnSuccess", "OperationsOnFailure")),
                    Map.entry("Conditions", Set.of("Key", "ExpectedRevision", "ExpectedVersion")),
                    Map.entry("OperationsOnSuccess", OF_STEP),
                    Map.entry("OperationsOnFailure", OF_STEP),
                    Map.entry("Put", Set.of("Key", "Value", "LeaseID")),
                    Map.entry("Delete", Set.of("Key")),
                    Map.entry("LeaseGrant", Set.of("LeaseID", "TTL")),
                    Map.entry("LeaseRevoke", Set.of("LeaseID")),
                    Map.entry("Compact", Set.of("Revision")),
                    Map.entry("Defragment", Set.of()));

    private EtcdFields() {}

    /// Passes on each other field of a request, with its path.
    static void findUnknown(@Nullable Object input, BiConsumer<String, @Nullable Object> sink) {
        findUnknown("Input", "Input", input, sink);
    }

    private static void findUnknown(
            String path,
            String name,
            @Nullable Object value,
            BiConsumer<String, @Nullable Object> sink) {
        Set<String> known = KNOWN.get(name);
        if (value instanceof List<?> elements) {
            elements.forEach(element -> findUnknown(path, name, element, sink));
        } else if (known != null && value instanceof Map<?, ?> fields) {
            fields.forEach((field, part) -> {
                if (known.contains("" + field)) {
                    findUnknown(path + "." + field, "" + field, part, sink);
                } else {
                    sink.accept(path + "." + field, part);
                }
            });
        }
    }
}
