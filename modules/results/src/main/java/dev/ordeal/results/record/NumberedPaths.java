package dev.ordeal.results.record;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The paths `NAME`, `NAME-2`, `NAME-3` and so on. A result takes the next one, so that it replaces no earlier result with its name.
///
/// @param extension what follows the number, such as `.json`; empty for directories
public record NumberedPaths(Path parent, String name, String extension) {
    /// Returns the path with this number, from 1.
    public Path get(int number) {
        return parent.resolve((number == 1 ? name : name + "-" + number) + extension);
    }

    /// Lists the numbers that are taken, in ascending order.
    public List<Integer> listNumbers() throws IOException {
        Pattern numbered =
                Pattern.compile(
                        Pattern.quote(name) + "(?:-(\\d{1,6}))?" + Pattern.quote(extension));
        List<Path> paths = Folders.listIfDirectory(parent);
        return paths.stream()
                .map(path -> numbered.matcher(path.getFileName().toString()))
                .filter(Matcher::matches)
                .map(match -> match.group(1) == null ? 1 : Integer.parseInt(match.group(1)))
                .sorted()
                .toList();
    }

    /// Returns the number after the greatest one. Gaps stay, because a page may still refer to a deleted result.
    public int findNextNumber() throws IOException {
        List<Integer> taken = listNumbers();
        return taken.isEmpty() ? 1 : taken.getLast() + 1;
    }

    /// Creates the next path as a [private][PrivateFolders] directory, and returns its number.
    public int createDirectory() throws IOException {
        Files.createDirectories(parent);
        for (int number = findNextNumber(); ; number++) {
            try {
                PrivateFolders.create(Files.createDirectory(get(number)));
                return number;
            } catch (FileAlreadyExistsException taken) {
                // Another process has just taken this number. createDirectory is atomic, so only
                // one of them can have it.
            }
        }
    }
}
