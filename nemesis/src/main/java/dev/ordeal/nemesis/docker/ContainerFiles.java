package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// The files below a directory of a container, which need not run. They go through the engine, because another user may own them.
record ContainerFiles(DockerClient docker, String container, String directory) {
    private TarArchiveInputStream open(String path) throws IOException {
        try {
            return new TarArchiveInputStream(
                    docker.copyArchiveFromContainerCmd(container, directory + "/" + path).exec());
        } catch (NotFoundException e) {
            throw new NoSuchFileException(directory + "/" + path);
        } catch (DockerException e) {
            throw new IOException(DockerHost.oneLine(e), e);
        }
    }

    /// The lengths of all regular files, by their relative paths.
    SortedMap<String, Long> lengths() throws IOException {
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

    byte[] read(String file) throws IOException {
        try (TarArchiveInputStream tar = open(file)) {
            var unused = tar.getNextEntry();
            return tar.readAllBytes();
        }
    }

    /// The file keeps its owner and mode. One that is missing gets those of the directory.
    void write(String file, byte[] bytes) throws IOException {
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
        try {
            docker.copyArchiveToContainerCmd(container)
                    .withTarInputStream(new ByteArrayInputStream(archive.toByteArray()))
                    .withRemotePath(directory + "/.")
                    .exec();
        } catch (DockerException e) {
            throw new IOException(DockerHost.oneLine(e), e);
        }
    }

    private TarArchiveEntry header(String path) throws IOException {
        try (TarArchiveInputStream tar = open(path)) {
            return tar.getNextEntry();
        }
    }
}
