package dev.ordeal.results.site;

import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.OrdealBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Tells whether the site of a results directory may be out of date, without opening any file.
final class SiteFingerprint {
    private static final List<String> TOP_FILES =
            List.of("index.html", "runs.jsonl", "signatures.json");

    private SiteFingerprint() {}

    /// Returns a digest of the build of Ordeal, and of the names, sizes and times of the site's files and their sources. For a run, the
    /// time of its directory is enough, because that changes if a file in it is added, replaced or deleted.
    static byte[] compute(Path results) throws IOException {
        List<Path> files = new ArrayList<>(TOP_FILES.stream().map(results::resolve).toList());
        files.addAll(Folders.listIfDirectory(results.resolve("runs")));
        for (String kind : List.of("nights", "searches")) {
            for (Path directory : Folders.listIfDirectory(results.resolve(kind))) {
                files.addAll(Folders.listIfDirectory(directory));
            }
        }
        StringBuilder text = new StringBuilder(OrdealBuild.CURRENT.toString());
        for (Path file : files) {
            try {
                BasicFileAttributes attributes =
                        Files.readAttributes(file, BasicFileAttributes.class);
                long modifiedNanos = attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS);
                text.append('\n').append(file.getFileName());
                text.append(' ').append(attributes.size()).append(' ').append(modifiedNanos);
            } catch (NoSuchFileException missing) {
                // A missing file has no line.
            }
        }
        return HtmlPage.sha256(text.toString());
    }
}
