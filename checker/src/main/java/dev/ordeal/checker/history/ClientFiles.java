package dev.ordeal.checker.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A history in one file for each client, as load generators leave it, and etcd's tests: `client-1/operations.json`,
/// `client-2/operations.json`. None of them can be judged alone, because each client reads what others wrote.
public final class ClientFiles {
    /// So many operations of a file show whether it belongs to others.
    private static final int ENOUGH = 20_000;

    private static final int ENOUGH_FILES = 4;

    /// Seconds since 1970 have so many digits. Times with fewer may count from the beginning of each file.
    private static final int DIGITS_SINCE_1970 = 10;

    /// What the file or folder of one client is called.
    private static final Pattern OF_A_CLIENT =
            Pattern.compile(
                    "(?i)(.*[^a-z])?((client|worker|thread|process|proc|vu|session)[-_. ]?\\d+|(writer|reader|producer|consumer)s?)([^a-z].*)?");

    /// The part of a name that says of which run a file is.
    private static final Pattern OF_A_RUN =
            Pattern.compile("(?i)(?<![a-z])(?:run|seed|trial|round)[-_. ]?(\\d+)");

    /// The formats that have no JSON objects.
    private static final List<HistoryFormat> JEPSEN_TEXTS =
            List.of(
                    Formats.JEPSEN_LOG,
                    Formats.JEPSEN_TXT,
                    Formats.JEPSEN_EDN,
                    Formats.PORCUPINE_KV);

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
            return etcd.isEmpty() ? together(folder, histories(all)) : etcd;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The histories among these files, and in the folders that are named after clients. Empty if the first one has a format that cannot
    /// be joined, so that the others need not be opened.
    private static List<Path> histories(List<Path> all) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path file : all) {
            String name = file.getFileName().toString();
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                    && OF_A_CLIENT.matcher(name).matches()) {
                try (Stream<Path> inner = Files.list(file)) {
                    inner.sorted().filter(ClientFiles::isHistory).forEach(files::add);
                }
            } else if (isHistory(file)) {
                if (files.isEmpty() && JEPSEN_TEXTS.contains(Histories.sniff(file))) {
                    return List.of();
                }
                files.add(file);
            }
        }
        return List.copyOf(files);
    }

    private static boolean isHistory(Path file) {
        return !file.getFileName().toString().startsWith(".")
                && Files.isRegularFile(file)
                && Histories.recognized(file).isPresent();
    }

    /// These files if they are one history: each has clients of its own, and they used the same keys at the same time, or are named after
    /// their clients. Otherwise none.
    private static List<Path> together(Path folder, List<Path> files) {
        if (areOfSeveralRuns(folder, files)) {
            return List.of();
        }
        boolean named =
                files.stream()
                        .allMatch(file ->
                                OF_A_CLIENT.matcher(folder.relativize(file).toString()).matches());
        List<Clients> seen = new ArrayList<>();
        for (Path file : files.size() < 2 ? List.<Path>of() : files) {
            Clients clients = Clients.of(file);
            if (clients == null
                    || seen.stream().anyMatch(other -> clients.isApartFrom(other, named))) {
                return List.of();
            }
            seen.add(clients);
        }
        boolean together =
                (named && !areRepetitions(files, seen))
                        || seen.stream().allMatch(one -> seen.stream().anyMatch(one::meets));
        return together && !seen.isEmpty() ? files : List.of();
    }

    /// Whether the same clients worked at different times, and no name says that one wrote what another read.
    private static boolean areRepetitions(List<Path> files, List<Clients> seen) {
        return !overlap(seen)
                && !differ(seen)
                && files.stream()
                        .noneMatch(file ->
                                file.getFileName().toString().matches("(?i).*(reader|consumer).*"));
    }

    /// Why the files [in][#in] a folder may also be histories of their own; empty if their times overlap and their clients differ.
    public static Optional<String> doubt(Path folder) {
        List<Clients> seen =
                in(folder).stream()
                        .filter(file -> !file.endsWith("operations.json"))
                        .map(Clients::of)
                        .filter(Objects::nonNull)
                        .toList();
        if (!overlap(seen)) {
            return Optional.of("their times do not overlap");
        }
        return differ(seen) ? Optional.empty() : Optional.of("they name the same client");
    }

    /// Whether no moment parts the files into earlier and later ones.
    private static boolean overlap(List<Clients> files) {
        BigDecimal end = null;
        for (Clients file : files.stream().sorted(Comparator.comparing(Clients::first)).toList()) {
            if (end != null && file.first.compareTo(end) > 0) {
                return false;
            }
            end = end == null ? file.last : end.max(file.last);
        }
        return true;
    }

    private static boolean differ(List<Clients> files) {
        return files.stream().flatMap(file -> file.names.stream()).allMatch(new HashSet<>()::add);
    }

    /// Whether names such as `run-1-client-1` and `run-2-client-1` say so.
    private static boolean areOfSeveralRuns(Path folder, List<Path> files) {
        return files.stream()
                        .map(file -> OF_A_RUN.matcher(folder.relativize(file).toString()))
                        .filter(Matcher::find)
                        .map(run -> run.group(1))
                        .distinct()
                        .count()
                > 1;
    }

    /// Whether files that are judged one by one may be parts of one history: they share keys, and have clients of their own, or one each.
    public static boolean mayBelongTogether(List<Path> files) {
        boolean named =
                files.stream()
                        .allMatch(file ->
                                OF_A_CLIENT.matcher(file.getFileName().toString()).matches());
        List<Clients> seen = new ArrayList<>();
        for (Path file : files.subList(0, Math.min(files.size(), ENOUGH_FILES))) {
            Clients clients = Clients.of(file);
            if (clients == null
                    || seen.stream().anyMatch(other -> clients.isApartFrom(other, named))) {
                return false;
            }
            seen.add(clients);
        }
        return seen.size() > 1
                && seen.stream()
                        .skip(1)
                        .anyMatch(other -> !Collections.disjoint(seen.getFirst().keys, other.keys));
    }

    /// Whether several files have the same name for their clients, or none.
    static boolean repeatNames(List<Path> files) {
        Set<Object> names = new HashSet<>();
        for (Path file : files) {
            Clients clients = Clients.of(file);
            if (clients != null
                    && (clients.names.isEmpty() || !clients.names.stream().allMatch(names::add))) {
                return true;
            }
        }
        return false;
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
                        if (client != null && !Histories.isNemesis(client.toString())) {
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

        /// Whether both files have the same clients, and so are histories of their own. A program that is one client may have no name
        /// for itself, or the same each time: then only a common clock tells, or the names of the files.
        boolean isApartFrom(Clients other, boolean named) {
            boolean nameless = names.isEmpty() || other.names.isEmpty();
            if (!nameless && Collections.disjoint(names, other.names)) {
                return false;
            }
            boolean single = names.size() < 2 && other.names.size() < 2;
            boolean since1970 = first.precision() - first.scale() >= DIGITS_SINCE_1970;
            // Copies of one history begin at the very same time.
            boolean oneClock = since1970 && (nameless || first.compareTo(other.first) != 0);
            return !(single || nameless) || !(named || oneClock);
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
