package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.docker.ContainerMounts.Mount;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// The files below a directory of a container, which need not run. They go through the engine, because another user may own them.
/// Those that do not belong to the run alone are neither listed nor written.
///
/// @param mounts of the container, with one for its root directory
public record ContainerFiles(
        ContainerEngine engine, String container, String directory, List<Mount> mounts) {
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
        ContainerMounts resolved = new ContainerMounts(engine, container, mounts);
        for (String file : List.copyOf(lengths.keySet())) {
            if (!resolved.isOwn(directory, file)) {
                lengths.remove(file);
            }
        }
        return lengths;
    }

    public byte[] read(String file) throws IOException {
        try (TarArchiveInputStream tar = open(file)) {
            var _ = tar.getNextEntry();
            return tar.readAllBytes();
        }
    }

    /// The file keeps its owner and mode. One that is missing gets those of the directory.
    public void write(String file, byte[] bytes) throws IOException {
        int name = file.lastIndexOf('/') + 1;
        if (!new ContainerMounts(engine, container, mounts)
                .isOwn(directory + "/" + file.substring(0, name), file.substring(name))) {
            throw new IOException(
                    "%s/%s now leads to a file outside of the run, so Ordeal does not change it"
                            .formatted(directory, file));
        }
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
