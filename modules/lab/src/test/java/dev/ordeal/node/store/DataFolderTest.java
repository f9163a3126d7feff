package dev.ordeal.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.codec.SnapshotCodec;
import dev.ordeal.node.machine.KeyValueMachine;
import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens data folders that older programs wrote. `data-folder-vN.zip` has the files of a node that was killed after 100 commands of
/// three sessions, with a snapshot and five segments. Each was written by the program of the commit in
/// `docs/reference/compatibility.md`.
class DataFolderTest {
    private static final String FIRST = "data-folder-v1.zip";

    private static final Map<String, String> VALUES =
            new TreeMap<>(
                    Map.of(
                            "key-0", "värde 100",
                            "key-1", "värde 91",
                            "key-2", "värde 92",
                            "key-3", "värde 93",
                            "key-4",
                                    "[element 4, element 14, element 24, element 34, element 44,"
                                            + " element 54, element 64, element 74, element 84, element 94]",
                            "key-5", "500",
                            "key-6", "[Alice, Bob6]",
                            "key-7", "cas 7",
                            "key-8", "x".repeat(60)));

    private final List<String> notes = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {FIRST, "data-folder-v2.zip"})
    void aFolderOfEachVersionOpensWhole(String archive) throws IOException {
        SimulatedDirectory folder = new SimulatedDirectory("n1");
        unpack(archive, folder);
        check(folder, 2);
        assertThat(notes)
                .containsExactlyElementsOf(
                        archive.equals(FIRST)
                                ? List.of(
                                        "converted the data in n1/ from format version 1 to 2,"
                                                + " which older programs do not read")
                                : List.of());
        check(folder, 3);
    }

    /// After a crash anywhere in the conversion, the next start finds the whole content.
    @Test
    void aCrashAnywhereInTheConversionLosesNothing() throws IOException {
        RecordedDirectory recorded = new RecordedDirectory(new SimulatedDirectory("n1"));
        unpack(FIRST, recorded);
        int unpacked = recorded.changes();
        Disk.open(recorded, new RecoveryRules(), notes::add).close();
        SplittableRandom random = new SplittableRandom(1);
        assertThat(recorded.changes() - unpacked).isGreaterThan(30);
        for (int done = unpacked; done <= recorded.changes(); done++) {
            int added = done < recorded.changes() ? recorded.added(done) : 0;
            for (int bytes = 0; bytes <= added; bytes++) {
                check(recorded.again(done, bytes));
                SimulatedDirectory dark = recorded.again(done, bytes);
                dark.losePower();
                check(dark);
            }
            for (int loss = 0; loss < 8; loss++) {
                SimulatedDirectory torn = recorded.again(done, random.nextInt(added + 1));
                torn.losePower(random);
                check(torn);
            }
        }
    }

    @Test
    void aFirstStartOfVersion1ThatWasInterruptedIsRepeated() throws IOException {
        SimulatedDirectory folder = new SimulatedDirectory("n1");
        unpack(FIRST, folder);
        for (String name : folder.names()) {
            if (!name.equals("incarnation")) {
                folder.delete(name);
            }
        }
        try (Disk disk = Disk.open(folder, new RecoveryRules(), notes::add)) {
            assertThat(disk.incarnation()).isEqualTo(1);
            assertThat(disk.persisted())
                    .isEqualTo(new Persisted(0, null, Snapshot.NONE, List.of()));
        }
    }

    /// Damage is found before, within and after the conversion, and names the file.
    @Test
    void damageInAFolderOfVersion1IsNoticed() throws IOException {
        SimulatedDirectory whole = new SimulatedDirectory("n1");
        unpack(FIRST, whole);
        SplittableRandom random = new SplittableRandom(1);
        for (String name : whole.names()) {
            for (int at = 0; at < whole.read(name).length; at++) {
                SimulatedDirectory changed = new SimulatedDirectory("n1");
                unpack(FIRST, changed);
                changed.flip(name, at, 1 << random.nextInt(8));
                assertThatThrownBy(() -> Disk.open(changed, new RecoveryRules(), notes::add))
                        .as("byte %s of %s", at, name)
                        .isInstanceOf(DamagedException.class)
                        .hasMessageContaining(name);
            }
        }
    }

    @Test
    void aConvertedFolderBelongsToItsNode() throws IOException {
        SimulatedDirectory folder = new SimulatedDirectory("n1");
        unpack(FIRST, folder);
        Disk.open(folder, new RecoveryRules(), notes::add).close();
        SimulatedDirectory other = new SimulatedDirectory("n2");
        for (String name : folder.names()) {
            other.write(name, ByteBuffer.wrap(folder.read(name)));
        }
        assertThatThrownBy(() -> Disk.open(other, new RecoveryRules(), notes::add))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining("belongs to another node than n2");
    }

    private void check(SimulatedDirectory folder) throws IOException {
        try (Disk disk = Disk.open(folder, new RecoveryRules(), notes::add)) {
            check(disk.persisted());
        }
    }

    private void check(SimulatedDirectory folder, int incarnation) throws IOException {
        try (Disk disk = Disk.open(folder, new RecoveryRules(), notes::add)) {
            assertThat(disk.incarnation()).isEqualTo(incarnation);
            Persisted found = disk.persisted();
            check(found);
            disk.saveVote(1, new NodeId("n1"));
            disk.store(new StoreEntries(found.last().index(), List.of()));
            disk.sync();
        }
        folder.losePower();
    }

    private static void check(Persisted found) {
        assertThat(found.term()).isEqualTo(1);
        assertThat(found.vote()).isEqualTo(new NodeId("n1"));
        assertThat(found.last().index()).isEqualTo(101);
        assertThat(found.snapshot().members().voters()).containsExactly(new NodeId("n1"));
        KeyValueMachine machine = new KeyValueMachine();
        machine.replace(SnapshotCodec.decode(found.snapshot().state()));
        for (Entry entry : found.entries()) {
            if (entry.kind() == Entry.Kind.COMMAND) {
                Logged logged = LogCodec.decode(entry.payload());
                machine.advance(logged.time());
                machine.apply(entry.index(), logged.id(), logged.command());
            }
        }
        MachineState state = machine.state();
        Map<String, String> values = new TreeMap<>();
        state.values().forEach((key, value) -> values.put(key, text(value)));
        assertThat(values).isEqualTo(VALUES);
        assertThat(state.sessions())
                .extracting(session -> session.name() + " " + session.sequence())
                .containsExactly("session-2 33", "session-0 33", "session-1 34");
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Elements(var elements) -> elements.toString();
            case Value.Declared(var names) -> names.toString();
        };
    }

    private static void unpack(String archive, Directory folder) throws IOException {
        try (InputStream file =
                        Objects.requireNonNull(
                                DataFolderTest.class.getResourceAsStream("/store/" + archive));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                folder.write(entry.getName(), ByteBuffer.wrap(zip.readAllBytes()));
            }
        }
        folder.sync();
    }
}
