package dev.ordeal.nemesis.docker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// The files below a directory of a container, which need not run. They go through the engine, because another user may own them.
public record ContainerFiles(ContainerEngine engine, String container, String directory) {
    private TarArchiveInputStream open(String path) throws IOException {
        return new TarArchiveInputStream(engine.copyFrom(container, directory + "/" + path));
    }

    /// The lengths of all regular files, by their relative paths.
    public SortedMap<String, Long> lengths() throws IOException {
        SortedMap<String, Long> lengths = new TreeMap<>();
        try (TarArchiveInputStream tar = open(".")) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isFile() && entry.getSize() > 0) {
                    lengths.put(entry.getName().replaceFirst("^\\./", ""), entry.getSize());
                }
            }
        }
        return lengths;
    }

    public byte[] read(String file) throws IOException {
        try (TarArchiveInputStream tar = open(file)) {
            var unused = tar.getNextEntry();
            return tar.readAllBytes();
        }
    }

    /// The file keeps its owner and mode. One that is missing gets those of the directory.
    public void write(String file, byte[] bytes) throws IOException {
        TarArchiveEntry model;
        try {
            model = header(file);
        } catch (NoSuchFileException e) {
            model = header(".");
        }
        TarArchiveEntry entry = new TarArchiveEntry(file);
        entry.setUserId(model.getLongUserId());
        entry.setGroupId(model.getLongGroupId());
        entry.setMode(model.getMode() & 0777);
        entry.setSize(bytes.length);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            tar.putArchiveEntry(entry);
            tar.write(bytes);
            tar.closeArchiveEntry();
        }
        engine.copyTo(container, directory + "/.", archive.toByteArray());
    }

    private TarArchiveEntry header(String path) throws IOException {
        try (TarArchiveInputStream tar = open(path)) {
            return tar.getNextEntry();
        }
    }
}
