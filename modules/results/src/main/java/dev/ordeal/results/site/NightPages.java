package dev.ordeal.results.site;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Keeps the pages of all nights up to date without reading a year of nights after each run. A hidden file remembers what each page was
/// made from; if it is lost, all pages are written again.
record NightPages(Path results) {
    /// @param modified when `nightly.json` was written
    /// @param files that the page links to
    private record Source(long modified, String previous, String next, Set<String> files) {
        Source {
            Objects.requireNonNull(files);
        }
    }

    private record Cache(Map<String, Source> pages) {
        Cache {
            Objects.requireNonNull(pages);
        }
    }

    /// Returns the names of the nights that have a page, from the first to the last.
    ///
    /// @param notes receives a sentence for each night that cannot be read
    List<String> refresh(
            List<Run> runs, List<ListedSearch> searches, Signatures memory, List<String> notes)
            throws IOException {
        Map<String, Source> cached = readCache();
        NavigableMap<String, Long> nights = readableNights(cached, notes);
        Map<String, Source> current = new TreeMap<>();
        for (Map.Entry<String, Long> entry : nights.entrySet()) {
            String name = entry.getKey();
            String previous = Objects.requireNonNullElse(nights.lowerKey(name), "");
            String next = Objects.requireNonNullElse(nights.higherKey(name), "");
            Source source = cached.get(name);
            if (source == null
                    || !source.equals(new Source(entry.getValue(), previous, next, source.files))
                    || !Files.exists(NightPage.file(results, name))
                    || !source.files.stream().map(results::resolve).allMatch(Files::exists)) {
                NightPage page =
                        new NightPage(
                                results,
                                Night.read(results, name).orElseThrow(),
                                runs,
                                searches,
                                memory);
                source =
                        new Source(
                                entry.getValue(), previous, next, page.write(name, previous, next));
            }
            current.put(name, source);
        }
        if (!current.equals(cached)) {
            Folders.replaceFile(cache(), StoredJson.JSON.writeValueAsString(new Cache(current)));
        }
        return List.copyOf(nights.keySet());
    }

    /// The nights, each with the time of its file.
    private NavigableMap<String, Long> readableNights(
            Map<String, Source> cached, List<String> notes) throws IOException {
        Path directory = results.resolve("nights");
        List<Path> folders = Folders.listIfDirectory(directory);
        NavigableMap<String, Long> nights = new TreeMap<>(Night.ORDER);
        for (Path folder : folders) {
            String name = folder.getFileName().toString();
            long modified = folder.resolve("nightly.json").toFile().lastModified();
            Source source = cached.get(name);
            try {
                if ((source != null && source.modified == modified)
                        || Night.read(results, name).isPresent()) {
                    nights.put(name, modified);
                }
            } catch (RecordException damaged) {
                notes.add(String.valueOf(damaged.getMessage()));
            }
        }
        return nights;
    }

    private Path cache() {
        return results.resolve(".night-pages.json");
    }

    private Map<String, Source> readCache() {
        try {
            return StoredJson.find(cache(), Cache.class).map(Cache::pages).orElse(Map.of());
        } catch (RecordException damaged) {
            return Map.of();
        }
    }
}
