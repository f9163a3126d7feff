
/// A log in one file, for simulations: they have no native libraries, and SOFAJRaft's own log is in RocksDB.
final class JavaLog implements com.alipay.sofa.jraft.storage.LogStorage {
    private final java.nio.file.Path path;
    private final List<byte[]> entries = new java.util.ArrayList<>();

    /// Where each entry ends in the file.
    private final List<Long> ends = new java.util.ArrayList<>();

    private com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory codec;
    private java.io.RandomAccessFile file;

    JavaLog(String path) {
        this.path = java.nio.file.Path.of(path);
    }

    @Override
    public synchronized boolean init(com.alipay.sofa.jraft.option.LogStorageOptions options) {
        codec = options.getLogEntryCodecFactory();
        try {
            java.nio.file.Files.createDirectories(path.getParent());
            file = new java.io.RandomAccessFile(path.toFile(), "rw");
            long end = 0;
            while (end + 4 <= file.length()) {
                int length = file.readInt();
                if (end + 4 + length > file.length()) {
                    break; // The end of it was never synced.
                }
                byte[] bytes = new byte[length];
                file.readFully(bytes);
                end += 4 + length;
                entries.add(bytes);
                ends.add(end);
                configured(options, codec.decoder().decode(bytes));
            }
            file.setLength(end);
            return true;
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void configured(
            com.alipay.sofa.jraft.option.LogStorageOptions options, com.alipay.sofa.jraft.entity.LogEntry entry) {
        if (entry.getPeers() != null) {
            options.getConfigurationManager()
                    .add(new com.alipay.sofa.jraft.conf.ConfigurationEntry(
                            entry.getId(),
                            new Configuration(entry.getPeers(), entry.getLearners()),
                            entry.getOldPeers() == null
                                    ? new Configuration()
                                    : new Configuration(entry.getOldPeers(), entry.getOldLearners())));
        }
    }

    @Override
    public synchronized void shutdown() {
        try {
            file.close();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public long getFirstLogIndex() {
        return 1;
    }

    @Override
    public synchronized long getLastLogIndex() {
        return entries.size();
    }

    @Override
    public synchronized com.alipay.sofa.jraft.entity.LogEntry getEntry(long index) {
        return index < 1 || index > entries.size() ? null : codec.decoder().decode(entries.get((int) index - 1));
    }

    @Override
    public long getTerm(long index) {
        var entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(com.alipay.sofa.jraft.entity.LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public synchronized int appendEntries(List<com.alipay.sofa.jraft.entity.LogEntry> added) {
        try {
            long end = ends.isEmpty() ? 0 : ends.get(ends.size() - 1);
            for (var entry : added) {
                byte[] bytes = codec.encoder().encode(entry);
                file.seek(end);
                file.writeInt(bytes.length);
                file.write(bytes);
                end += 4 + bytes.length;
                entries.add(bytes);
                ends.add(end);
            }
            file.getFD().sync();
            return added.size();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /// There are no snapshots, so all entries stay.
    @Override
    public boolean truncatePrefix(long first) {
        return true;
    }

    @Override
    public synchronized boolean truncateSuffix(long last) {
        entries.subList((int) last, entries.size()).clear();
        ends.subList((int) last, ends.size()).clear();
        try {
            file.setLength(last == 0 ? 0 : ends.get((int) last - 1));
            file.getFD().sync();
            return true;
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public boolean reset(long next) {
        return false;
    }
}
