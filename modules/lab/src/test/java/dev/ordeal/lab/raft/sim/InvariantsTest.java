package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.Journal;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Asks what a node would find on its disk after a loss of power.
final class InvariantsTest {
    private static final NodeId N1 = new NodeId("n1");

    private final Breaches breaches = new Breaches();
    private final Invariants invariants =
            new Invariants(
                    breaches,
                    List.of(N1),
                    Settings.defaults(),
                    SessionLimits.DEFAULT,
                    LogCodec::decode,
                    () -> 0,
                    it -> Optional.empty());

    private static Entry entry(long index, long term) {
        return new Entry(index, term, Entry.Kind.NOOP, Bytes.EMPTY);
    }

    private void wouldFind(Entry... entries) {
        invariants.wouldStart(N1, new Persisted(2, null, List.of(entries)));
    }

    /// The leader of term 2 has replaced the second and the third entry by one of its own.
    @BeforeEach
    void storesAndReplaces() throws IOException {
        Journal journal = invariants.over(new MemoryJournals(() -> 0)).open(N1, 1);
        journal.started(Persisted.NOTHING);
        journal.stored(new StoreEntries(0, List.of(entry(1, 1), entry(2, 1), entry(3, 1))));
        journal.stored(new StoreEntries(1, List.of(entry(2, 2))));
    }

    @Test
    void aNodeMayFindItsLogBeforeOrAfterTheChange() {
        wouldFind(entry(1, 1), entry(2, 1), entry(3, 1));
        wouldFind(entry(1, 1), entry(2, 2));
        assertThat(breaches.any()).isFalse();
    }

    @Test
    void theEndOfTheReplacedLogDoesNotFollowTheNewOne() {
        wouldFind(entry(1, 1), entry(2, 2), entry(3, 1));
        assertThat(breaches.first().join().sentence())
                .endsWith(
                        "with an entry of term 1 at index 3, after one of term 2, which it never had there");
    }

    @Test
    void whatAStartFindsStays() {
        invariants.wouldStartAgain(N1, new Position(2, 2), new Position(2, 2));
        assertThat(breaches.any()).isFalse();
        invariants.wouldStartAgain(N1, new Position(2, 2), new Position(1, 1));
        assertThat(breaches.first().join().sentence())
                .startsWith("n1 would start now with a log that ends at ");
    }

    @Test
    void everyEntryIsWhatWasStored() {
        wouldFind(new Entry(1, 1, Entry.Kind.COMMAND, Bytes.EMPTY));
        assertThat(breaches.any()).isTrue();
    }
}
