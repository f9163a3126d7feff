package dev.ordeal.results.page;

import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// Tells pages whether the raw files of a run or a search are beside them. Secrets are not masked in those files, so a published copy usually lacks
/// them. A page that was opened from disk may not fetch a file, but it may load an image: `blocks.ifRawFiles` loads this one.
public final class RawFiles {
    private static final String IMAGE =
            """
            <svg xmlns="http://www.w3.org/2000/svg" width="1" height="1"/>
            <!-- Ordeal's pages link to raw files, such as logs and plans, only if they can load this image. -->
            """;

    private RawFiles() {}

    public static void mark(Path directory) {
        Path marker = directory.resolve("present.svg");
        try {
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) && !Files.exists(marker)) {
                Folders.replaceFile(marker, IMAGE);
            }
        } catch (IOException e) {
            // The pages are complete without these links.
        }
    }
}
