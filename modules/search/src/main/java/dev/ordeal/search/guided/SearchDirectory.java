package dev.ordeal.search.guided;

import dev.ordeal.results.record.NumberedPaths;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The directory of one search in `results/searches`. A repeated search gets a new one, so that the earlier search stays whole.
///
/// @param number its place among the searches with the same title, from 1
public record SearchDirectory(Path path, int number) {
    /// Creates the directory of a new search.
    public static SearchDirectory create(Path results, String title) {
        NumberedPaths paths = pathsOf(results, title);
        try {
            PrivateFolders.createResults(results);
            int number = paths.createDirectory();
            return new SearchDirectory(paths.get(number), number);
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    /// Lists the searches with this title that have a journal, from the first to the latest.
    public static List<SearchDirectory> listResumable(Path results, String title) {
        NumberedPaths paths = pathsOf(results, title);
        try {
            return paths.listNumbers().stream()
                    .map(number -> new SearchDirectory(paths.get(number), number))
                    .filter(search -> Journal.existsIn(search.path))
                    .toList();
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    private static NumberedPaths pathsOf(Path results, String title) {
        return new NumberedPaths(results.resolve("searches"), title, "");
    }
}
