package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.simulated.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// What a [RaftNode] stores. The records themselves stay in memory. The simulated disk has a byte for each, and so decides which of
/// them survive a crash.
final class Journal {
    private static final String FILE = "journal";

    private final List<Object> records;
    private final SimulatedDisk.File file;
    private int written;
    private int synced;

    /// Opens the journal, and drops the records that have not survived.
    Journal(SimulatedDisk disk, List<Object> records) throws IOException {
        this.records = records;
        if (!disk.has(FILE)) {
            disk.create(FILE);
            disk.sync();
        }
        byte[] bytes = disk.read(FILE);
        while (written < bytes.length && bytes[written] == 1) {
            written++;
        }
        records.subList(written, records.size()).clear();
        file = disk.open(FILE);
        file.truncate(written);
        sync();
    }

    List<Object> records() {
        return records;
    }

    void add(Object record) {
        records.add(record);
    }

    boolean isSynced() {
        return synced == records.size();
    }

    /// Writes the records up to this number.
    void write(int count) throws IOException {
        if (count > written) {
            byte[] bytes = new byte[count - written];
            Arrays.fill(bytes, (byte) 1);
            file.write(ByteBuffer.wrap(bytes), written);
            written = count;
        }
    }

    void sync() {
        file.sync();
        synced = written;
    }
}
