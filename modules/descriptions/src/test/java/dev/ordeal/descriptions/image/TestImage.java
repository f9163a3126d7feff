package dev.ordeal.descriptions.image;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/// Writes a file as `docker save` does.
public final class TestImage {
    private TestImage() {}

    /// Writes one image.
    ///
    /// @param config the image's `config`, as JSON
    /// @param layers each with a line for each entry: `directory/`, `file=text`, `symlink->target` or `link=>target`, perhaps with ` @uid`
    public static Path save(Path file, String tag, String config, String... layers)
            throws IOException {
        List<String> digests = new ArrayList<>();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (String entries : layers) {
                byte[] layer = layer(entries);
                digests.add(
                        "sha256:" + HexFormat.of().formatHex(ImageCache.sha256().digest(layer)));
                add(tar, new TarArchiveEntry(digests.getLast()), layer);
            }
            String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
            add(
                    tar,
                    new TarArchiveEntry("config.json"),
                    JSON.writeValueAsBytes(
                            Map.of(
                                    "os",
                                    "linux",
                                    "architecture",
                                    architecture,
                                    "config",
                                    JSON.readTree(config),
                                    "rootfs",
                                    Map.of("diff_ids", digests))));
            add(
                    tar,
                    new TarArchiveEntry("manifest.json"),
                    JSON.writeValueAsBytes(
                            List.of(
                                    Map.of(
                                            "Config",
                                            "config.json",
                                            "RepoTags",
                                            List.of(tag),
                                            "Layers",
                                            digests))));
        }
        return file;
    }

    private static byte[] layer(String entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String line : entries.lines().toList()) {
                String[] owned = line.split(" @", 2);
                String[] parts = owned[0].split("[-=]>|=", 2);
                boolean isLink = line.contains(">");
                byte kind = line.contains("->") ? TarConstants.LF_SYMLINK : TarConstants.LF_LINK;
                TarArchiveEntry entry =
                        isLink
                                ? new TarArchiveEntry(parts[0], kind)
                                : new TarArchiveEntry(parts[0]);
                entry.setLinkName(isLink ? parts[1] : "");
                entry.setUserId(owned.length == 2 ? Integer.parseInt(owned[1]) : 0);
                entry.setModTime(5_000);
                add(tar, entry, (isLink || parts.length == 1 ? "" : parts[1]).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static void add(TarArchiveOutputStream tar, TarArchiveEntry entry, byte[] content)
            throws IOException {
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }
}
