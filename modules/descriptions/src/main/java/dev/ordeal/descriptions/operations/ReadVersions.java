package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Operation;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The versions of the last few values that a client has read, so that a compare-and-set can send one that is out of date.
final class ReadVersions {
    private static final int MAX_VALUES = 4;

    private record Read(String key, Result value) {}

    private final SequencedMap<Read, Object> versions = new LinkedHashMap<>();

    /// @param version null if the response had none
    synchronized void note(String key, Result value, @Nullable Object version) {
        if (version != null) {
            versions.putLast(new Read(key, value), version);
        }
        if (versions.size() > MAX_VALUES) {
            versions.pollFirstEntry();
        }
    }

    /// Finds the version at which the key held the value that the compare-and-set expects. It is empty if this client never read
    /// that value, or if that version is the current one.
    synchronized Optional<Object> findOld(Operation cas, @Nullable Object currentVersion) {
        Object old =
                cas.expected() == null
                        ? 0
                        : versions.get(
                                new Read(cas.requiredKey(), new Result.Value(cas.expected())));
        return Optional.ofNullable(old)
                .filter(version -> !Variables.text(version).equals(Variables.text(currentVersion)));
    }
}
