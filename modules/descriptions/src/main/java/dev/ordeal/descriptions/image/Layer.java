package dev.ordeal.descriptions.image;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.nemesis.system.Container.Owner;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// An unpacked layer of an image: the list of its entries, and the content of each file under its number in that list. No name in an
/// image decides where anything is written.
record Layer(Path directory) {
    private static final String ENTRIES = "entries.json";

    enum EntryType {
        FILE,
        DIRECTORY,
        SYMLINK,
        HARD_LINK
    }

    /// @param target of a link
    record Entry(
            String path,
            EntryType type,
            int mode,
            Owner owner,
            long modifiedSeconds,
            String target) {}

    /// Devices and FIFOs are left out, and so are the bits setuid and setgid.
    void unpack(InputStream tar, String digest) throws IOException {
        DigestInputStream digested = new DigestInputStream(tar, ImageCache.sha256());
        List<Entry> entries = new ArrayList<>();
        try (TarArchiveInputStream archive = new TarArchiveInputStream(digested, "UTF-8")) {
            for (TarArchiveEntry next = archive.getNextEntry();
                    next != null;
                    next = archive.getNextEntry()) {
                if (next.isCharacterDevice() || next.isBlockDevice() || next.isFIFO()) {
                    continue;
                }
                Entry entry = entry(next);
                if (entry.type == EntryType.FILE) {
                    Path file = content(entries.size());
                    Files.copy(archive, file);
                    Files.setAttribute(file, "unix:mode", entry.mode | 0400);
                    Files.setLastModifiedTime(
                            file, FileTime.from(entry.modifiedSeconds, TimeUnit.SECONDS));
                }
                entries.add(entry);
            }
            digested.transferTo(OutputStream.nullOutputStream());
        }
        if (!digest.equals(
                "sha256:" + HexFormat.of().formatHex(digested.getMessageDigest().digest()))) {
            throw new IOException("the layer " + digest + " is damaged");
        }
        JSON.writeValue(directory.resolve(ENTRIES).toFile(), entries);
    }

    private static Entry entry(TarArchiveEntry entry) {
        return new Entry(
                entry.getName(),
                type(entry),
                entry.getMode() & 01777,
                new Owner((int) entry.getLongUserId(), (int) entry.getLongGroupId()),
                entry.getLastModifiedTime().to(TimeUnit.SECONDS),
                entry.getLinkName());
    }

    private static EntryType type(TarArchiveEntry entry) {
        if (entry.isSymbolicLink()) {
            return EntryType.SYMLINK;
        }
        if (entry.isLink()) {
            return EntryType.HARD_LINK;
        }
        return entry.isDirectory() ? EntryType.DIRECTORY : EntryType.FILE;
    }

    List<Entry> entries() throws IOException {
        return List.of(JSON.readValue(directory.resolve(ENTRIES).toFile(), Entry[].class));
    }

    Path content(int number) {
        return directory.resolve(Integer.toString(number));
    }
}
