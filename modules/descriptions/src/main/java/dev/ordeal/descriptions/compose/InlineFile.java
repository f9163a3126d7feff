package dev.ordeal.descriptions.compose;

import dev.ordeal.descriptions.image.Images;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/// Makes a file of a text in a compose file, such as the `content` of a config, so that it can be mounted or built.
final class InlineFile {
    private InlineFile() {}

    /// The file is in the user's cache, in a private directory, and is named after its content.
    static Path of(String text, int mode, Value place) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Path directory = Images.userCache().resolve("inline");
        Path file = directory.resolve(UUID.nameUUIDFromBytes(bytes) + "-" + mode);
        try {
            if (!Files.exists(file)) {
                Files.setAttribute(Files.createDirectories(directory), "unix:mode", 0700);
                Path partial = Files.write(Files.createTempFile(directory, "", ""), bytes);
                Files.setAttribute(partial, "unix:mode", mode);
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            place.problem("it cannot be written to " + directory + ": " + e);
        }
        return file;
    }
}
