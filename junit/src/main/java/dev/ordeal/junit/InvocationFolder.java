package dev.ordeal.junit;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.PrivateFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The folder of one invocation of a test. The evidence of a failure is never overwritten, neither by a rerun nor by another
/// invocation with the same name, as overloaded methods and parameterized classes have.
record InvocationFolder(Path path) {
    /// Marks a folder that a later invocation may empty.
    private static final String REUSABLE = ".reusable";

    /// Returns an empty folder with this name. If that one has evidence or is in use, the name gets a number.
    ///
    /// @param parent the folder of the test, which is made private
    static InvocationFolder claim(Path parent, String name) {
        try {
            PrivateFolders.create(parent);
            for (int number = 1; ; number++) {
                Path path = parent.resolve(number == 1 ? name : name + "." + number);
                // Both the deletion of the mark and the creation succeed in only one process.
                if (Files.deleteIfExists(path.resolve(REUSABLE))) {
                    Folders.delete(path);
                }
                try {
                    return new InvocationFolder(Files.createDirectory(path));
                } catch (FileAlreadyExistsException taken) {
                    // The next number may be free.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Lets a later invocation have the folder, because this one has left no evidence of a failure.
    void release() {
        if (Files.isDirectory(path)) {
            Folders.write(path.resolve(REUSABLE), "");
        }
    }

    /// Deletes the folder if the invocation has written nothing.
    void deleteIfEmpty() {
        var _ = path.toFile().delete();
    }
}
