package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Some requests that a run has sent for the [VersionCheck]. The history gets it as an event when they have ended.
///
/// @param state how far the upgrade was, in words
/// @param keys fresh ones. After the warm-up, those at the same place of two batches get the same requests from the same client
/// @param reads and `ignored`: as in [SerialCheck]
public record VersionBatch(
        Stage stage,
        String state,
        List<String> keys,
        List<String> reads,
        List<String> ignored,
        long fromNanos,
        long toNanos) {
    /// In the order of a run.
    public enum Stage {
        /// Shows which operations the old version has.
        WARM_UP,
        /// Counts rows and calls to stubs before the references of a version.
        COUNTS,
        /// A reference on the old version.
        OLD,
        /// Reads all keys, and counts, when the jobs of those references have had their time.
        OLD_READS,
        /// Its last requests come just before or during the stop of a service, so they may fail.
        STOP,
        /// All nodes run, but not all have the same version, or the version that wrote the data.
        MIXED,
        /// Its keys got all but their last requests before the deployment began. It is repeated, with the same keys, while those fail.
        OLD_OBJECTS,
        NEW_WARM_UP,
        NEW,
        /// Is repeated while data is missing.
        NEW_READS,
        /// The time for late work is over.
        END
    }

    public NemesisEvent event() {
        return OwnEvent.VERSION_BATCH.at(
                toNanos,
                Anomaly.JSON.convertValue(
                        this, new TypeReference<Map<String, @Nullable Object>>() {}));
    }

    static List<VersionBatch> allIn(History history) {
        return OwnEvent.VERSION_BATCH
                .streamIn(history)
                .map(event -> Anomaly.JSON.convertValue(event.value(), VersionBatch.class))
                .toList();
    }
}
