package dev.ordeal.descriptions.image;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;

/// Reads what `docker save` or `podman save` writes into the cache. The file and its layers may be compressed with gzip or zstd.
final class SavedImages {
    private static final int GZIP = 0x1f8b;
    private static final int ZSTD = 0x28b5;
    private static final int BUFFER_BYTES = 1 << 16;

    private final TarFile archive;
    private final ImageCache cache;

    record Saved(String id, List<String> tags) {}

    private SavedImages(TarFile archive, ImageCache cache) {
        this.archive = archive;
        this.cache = cache;
    }

    static List<Saved> read(Path file, ImageCache cache) throws IOException {
        try (ImageCache.Scratch scratch = cache.scratch();
                InputStream content = decompressed(Files.newInputStream(file))) {
            Path plain = file;
            if (!(content instanceof BufferedInputStream)) {
                plain = scratch.path().resolve("images.tar");
                Files.copy(content, plain);
            }
            try (TarFile archive = new TarFile(plain)) {
                return new SavedImages(archive, cache).all();
            }
        } catch (MalformedInputException e) {
            throw new IOException(
                    "%s cannot be unpacked: its zstd data is damaged, or needs a larger window than Ordeal supports (zstd --long). Save it uncompressed or with gzip, or load it into Docker and leave it out of compose.images"
                            .formatted(file),
                    e);
        } catch (IOException e) {
            throw new IOException(
                    "%s cannot be unpacked (%s): write it with  docker save -o FILE IMAGE…"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    private List<Saved> all() throws IOException {
        List<Saved> images = new ArrayList<>();
        for (JsonNode image : JSON.readTree(text("manifest.json"))) {
            String config = text(image.path("Config").asText());
            List<String> digests = ImageConfig.parse(config).layers();
            for (int i = 0; i < digests.size(); i++) {
                unpack(image.path("Layers").path(i).asText(), digests.get(i));
            }
            String id = ImageCache.digest(config);
            cache.write(cache.config(id), config);
            images.add(new Saved(id, ImageConfig.texts(image.path("RepoTags"))));
        }
        return images;
    }

    private void unpack(String name, String digest) throws IOException {
        cache.fill(
                cache.layer(digest),
                directory -> new Layer(directory).unpack(decompressed(open(name)), digest));
    }

    private String text(String name) throws IOException {
        try (InputStream in = open(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// A layer that is there twice is a link the second time.
    private InputStream open(String name) throws IOException {
        TarArchiveEntry entry = entry(Path.of(name));
        return archive.getInputStream(
                entry.isSymbolicLink()
                        ? entry(Path.of(name).resolveSibling(entry.getLinkName()))
                        : entry);
    }

    private TarArchiveEntry entry(Path name) throws IOException {
        String wanted = name.normalize().toString();
        return archive.getEntries().stream()
                .filter(entry ->
                        entry.getName().equals(wanted) || entry.getName().equals("./" + wanted))
                .findFirst()
                .orElseThrow(() -> new IOException("it has no " + name));
    }

    private static InputStream decompressed(InputStream raw) throws IOException {
        InputStream in = new BufferedInputStream(raw, BUFFER_BYTES);
        in.mark(2);
        int magic = (in.read() << 8) | in.read();
        in.reset();
        return switch (magic) {
            case GZIP -> new GZIPInputStream(in, BUFFER_BYTES);
            case ZSTD -> ZstdInputStream.create(in);
            default -> in;
        };
    }
}
