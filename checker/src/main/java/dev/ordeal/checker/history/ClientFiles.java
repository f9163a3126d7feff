package dev.ordeal.checker.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A history in one file for each client, as load generators leave it, and etcd's tests: `client-1/operations.json`,
/// `client-2/operations.json`. None of them can be judged alone, because each client reads what others wrote.
public final class ClientFiles {
    /// So many operations of a file show whether it belongs to others.
    private static final int ENOUGH = 20_000;

    /// Seconds since 1970 have so many digits. Times with fewer may count from the beginning of each file.
    private static final int DIGITS_SINCE_1970 = 10;

    private ClientFiles() {}

    /// The files of a folder that has such a history; otherwise empty.
    public static List<Path> in(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> inner = Files.list(folder)) {
            List<Path> all = inner.sorted().toList();
            List<Path> etcd =
                    all.stream()
                            .filter(path -> path.getFileName().toString().startsWith("client-"))
                            .map(path -> path.resolve("operations.json"))
                            .filter(Files::isRegularFile)
                            .toList();
            return etcd.isEmpty() ? together(all) : etcd;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The histories among these files, if each has clients of its own, and they used the same keys at the same time.
    private static List<Path> together(List<Path> all) {
        List<Path> files = new ArrayList<>();
        List<Clients> seen = new ArrayList<>();
        for (Path file : all) {
            boolean hidden = file.getFileName().toString().startsWith(".");
            if (hidden || !Files.isRegularFile(file) || Histories.recognized(file).isEmpty()) {
                continue;
            }
            Clients clients = Clients.of(file);
            if (clients == null || seen.stream().anyMatch(clients::mayBeOf)) {
                return List.of();
            }
            files.add(file);
            seen.add(clients);
        }
        boolean together =
                seen.stream().allMatch(one -> seen.stream().anyMatch(other -> one.meets(other)));
        return together ? files : List.of();
    }

    /// The clients and keys of a file, and from when to when it goes.
    private record Clients(Set<Object> names, Set<Object> keys, BigDecimal first, BigDecimal last) {
        /// Null for a file that is no list of operations with times.
        static @Nullable Clients of(Path file) {
            var origins = Formats.FOREIGN.origins();
            Set<Object> names = new HashSet<>();
            Set<Object> keys = new HashSet<>();
            List<BigDecimal> times = new ArrayList<>();
            JsonObjects.Sink sink =
                    (line, object) -> {
                        ForeignFormats.Origin origin = origins.apply(object);
                        Object client = origin.client();
                        Object time = origin.time();
                        if (client != null) {
                            names.add(String.valueOf(client));
                        }
                        keys.add(String.valueOf(origin.key()));
                        if (time != null) {
                            times.add(FileClock.absolute(time));
                        }
                        if (times.size() > ENOUGH) {
                            throw new Enough();
                        }
                    };
            try (PlainFile plain = PlainFile.of(file);
                    PlainFile objects = plain.asObjects()) {
                JsonObjects.read(objects.path(), note -> {}, sink);
            } catch (IOException | HistoryFormatException e) {
                return null;
            } catch (Enough e) {
                // The rest is like it.
            }
            return times.isEmpty()
                    ? null
                    : new Clients(names, keys, Collections.min(times), Collections.max(times));
        }

        /// Whether both files have the same clients, and so are histories of their own. Without names, only a common clock tells.
        boolean mayBeOf(Clients other) {
            return (names.isEmpty() || other.names.isEmpty())
                    ? first.precision() - first.scale() < DIGITS_SINCE_1970
                    : !Collections.disjoint(names, other.names);
        }

        boolean meets(Clients other) {
            return !equals(other)
                    && first.compareTo(other.last) <= 0
                    && other.first.compareTo(last) <= 0
                    && !Collections.disjoint(keys, other.keys);
        }
    }

    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
