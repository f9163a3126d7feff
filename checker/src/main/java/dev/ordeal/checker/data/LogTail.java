package dev.ordeal.checker.data;

import java.util.HashMap;
import java.util.Map;

/// Says whether the end of a log was read: polls that began after a record was acknowledged, and returned nothing.
///
/// One empty poll may only have been slow, and a reader that has not seen any record may have started at the end. So an empty poll
/// proves something when the same reader gets a second one, and when it had seen an earlier record. A new record in any later poll
/// shows that the end had not been reached.
final class LogTail {
    /// How well the end was read.
    enum Read {
        NOT,
        PERHAPS,
        TWICE
    }

    /// For each process, the invocation of its last poll, if that was empty.
    private final Map<Integer, Integer> empty = new HashMap<>();

    private int progress = -1;
    private int twice = -1;
    private int perhaps = -1;

    /// A poll returned a record that no poll had returned before.
    void progressed(int returned) {
        progress = Math.max(progress, returned);
        twice = -1;
        perhaps = -1;
        empty.clear();
    }

    /// A poll returned nothing.
    ///
    /// @param reads whether the process had seen a record since it was assigned
    void empty(int process, int invoked, boolean reads) {
        if (invoked < progress) {
            return;
        }
        Integer before = empty.put(process, invoked);
        if (reads) {
            perhaps = Math.max(perhaps, invoked);
        }
        if (before != null) {
            perhaps = Math.max(perhaps, before);
            twice = reads ? Math.max(twice, before) : twice;
        }
    }

    /// Whether the end was read after a record was acknowledged.
    Read since(int acknowledged) {
        return twice > acknowledged ? Read.TWICE : perhaps > acknowledged ? Read.PERHAPS : Read.NOT;
    }
}
