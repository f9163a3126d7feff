package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.system.DescriptionFiles;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/// Short texts that tell whether something has changed, and are too short to tell what it is.
final class Fingerprints {
    /// Of a larger file only both ends are read. A program has its build id there, and a jar the checksums of its entries.
    private static final int END_BYTES = 256 << 10;

    private Fingerprints() {}

    /// Empty if it is no plain file that can be read. Of a description, the version that the runs get counts.
    static Optional<String> ofFile(File file) {
        return DescriptionFiles.pinnedContent(file.toPath())
                .map(Fingerprints::ofContent)
                .or(() -> ofSavedFile(file));
    }

    private static String ofContent(byte[] content) {
        int length = Math.min(END_BYTES, content.length);
        return ofEnds(
                Arrays.copyOf(content, length),
                Arrays.copyOfRange(content, content.length - length, content.length),
                content.length);
    }

    private static String ofEnds(byte[] head, byte[] tail, long size) {
        CRC32 crc = new CRC32();
        crc.update(head);
        crc.update(tail);
        return shortened(crc.getValue() + size);
    }

    private static Optional<String> ofSavedFile(File file) {
        if (!file.isFile()) {
            return Optional.empty();
        }
        try (RandomAccessFile content = new RandomAccessFile(file, "r")) {
            byte[] head = new byte[(int) Math.min(END_BYTES, content.length())];
            byte[] tail = new byte[head.length];
            content.readFully(head);
            content.seek(content.length() - tail.length);
            content.readFully(tail);
            return Optional.of(ofEnds(head, tail, content.length()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Of the classes in jars and directories, whenever they were built.
    static String ofClasses(List<Path> places) {
        long sum = 0;
        for (Path place : places) {
            try {
                sum += Files.isDirectory(place) ? sumOfDirectory(place) : sumOfJar(place);
            } catch (IOException | UncheckedIOException e) {
                return "unreadable";
            }
        }
        return shortened(sum);
    }

    private static long sumOfJar(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .filter(entry -> !entry.getName().startsWith("META-INF/"))
                    .mapToLong(entry -> entry.getCrc())
                    .sum();
        }
    }

    private static long sumOfDirectory(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .mapToLong(file -> ofFile(file.toFile()).hashCode())
                    .sum();
        }
    }

    /// Nobody can test a guess against it without the user's key.
    static String ofSecret(String name, String value) {
        String mark = UserMark.ofOrNone("variable\0" + name + "\0" + value);
        return mark.substring(0, Math.min(8, mark.length()));
    }

    private static String shortened(long checksum) {
        return HexFormat.of().toHexDigits((short) checksum);
    }
}
