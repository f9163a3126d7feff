package dev.ordeal.results.site;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.page.Breadcrumbs;
import dev.ordeal.results.page.RawFiles;
import dev.ordeal.results.publish.UnlistedFailures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.files.RunSummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The site of a results folder: `index.html` for people, and `runs.jsonl` with a line for each run, so that one more run does not
/// read all others.
///
/// The run folders are the truth, and `runs.jsonl` only remembers them. A run that has no line is read, and a line whose run was
/// deleted is dropped. So a folder may be copied, deleted or edited by other means, and `runs.jsonl` may be deleted.
public record ResultsSite(Path results) {
    /// A file lock excludes other processes, but not the threads of this one.
    private static final Object THREADS = new Object();

    /// The first characters of our page, so that a page of somebody else is never replaced.
    private static final String OURS = "<!doctype html>\n<!-- Ordeal: all runs";

    public static boolean exists(Path results) {
        return Files.exists(new ResultsSite(results).list());
    }

    /// Brings the sites of the results folders of these runs up to date, after the runs were judged.
    ///
    /// @throws RecordException if a folder cannot be written to
    public static void update(Collection<RunDirectory> judged) {
        Map<Path, Set<String>> names = new LinkedHashMap<>();
        for (RunDirectory run : judged) {
            String name = run.path().getFileName().toString();
            run.results()
                    .ifPresent(it -> names.computeIfAbsent(it, key -> new HashSet<>()).add(name));
        }
        names.forEach((results, changed) -> new ResultsSite(results).refresh(changed));
    }

    /// The path of a run's report in its results directory.
    public static String reportOf(RunDirectory run) {
        return "runs/" + run.path().getFileName() + "/" + run.report().getFileName();
    }

    public Path page() {
        return results.resolve("index.html");
    }

    private Path list() {
        return results.resolve("runs.jsonl");
    }

    /// Lists all runs, the latest first, and brings the site up to date. It writes nothing if nothing has changed since the last time.
    ///
    /// @param changed the names of runs that are read again
    /// @throws RecordException if the folder cannot be read or written to
    public List<Run> refresh(Set<String> changed) {
        RecordedSecrets.registerThoseOfResults(results);
        synchronized (THREADS) {
            // The lock file holds the fingerprint of the last update.
            try (FileChannel file =
                    FileChannel.open(results.resolve(".runs.lock"), CREATE, READ, WRITE)) {
                // The lock ends with the file.
                var _ = file.lock();
                Map<String, Run> known = known();
                List<Run> runs = runs(known, changed);
                boolean isCurrent =
                        changed.isEmpty()
                                && runs.stream()
                                        .filter(Run::needsReading)
                                        .allMatch(run -> run.equals(known.get(run.name())))
                                && Arrays.equals(
                                        Channels.newInputStream(file).readAllBytes(),
                                        SiteFingerprint.compute(results));
                if (!isCurrent) {
                    file.truncate(0);
                    write(runs);
                    file.write(ByteBuffer.wrap(SiteFingerprint.compute(results)));
                }
                return runs;
            } catch (NoSuchFileException e) {
                throw new RecordException("there is no results directory " + results, e);
            } catch (IOException e) {
                throw RunDirectory.unwritable(results, e);
            }
        }
    }

    /// Refreshes the site, and also removes the links to deleted folders from reports, searches and the summaries of nights. That reads a
    /// file of each, so it is not done after every run.
    public void removeDeadLinks() throws IOException {
        for (Run run : refresh(Set.of())) {
            Breadcrumbs.unlinkDeleted(results.resolve(run.report()), results);
        }
        for (Path search : listFolders("searches")) {
            Breadcrumbs.unlinkDeleted(SearchPage.file(search), results);
        }
        for (Path night : listFolders("nights")) {
            NightSummary.unlinkDeleted(results, night.resolve("summary.md"));
        }
    }

    private List<Path> listFolders(String name) throws IOException {
        return Folders.listIfDirectory(results.resolve(name));
    }

    private void write(List<Run> runs) throws IOException {
        if (isOurList()) {
            Folders.replaceFile(list(), lines(runs));
        }
        String index = new IndexPage(results).refresh(runs);
        if (!Files.exists(page()) || isOurs()) {
            Folders.replaceFile(page(), OURS + index);
        }
    }

    /// The runs that a limit says to delete. The latest run is kept, and runs that a signature needs.
    public List<Run> beyond(Retention retention) {
        List<Run> all = refresh(Set.of());
        Set<String> needed = new HashSet<>();
        try {
            needed.add(results.resolve("latest").toRealPath().getFileName().toString());
        } catch (IOException none) {
            // There is no latest run.
        }
        Set<String> ofNights = new HashSet<>();
        Set<String> openIds = new HashSet<>();
        for (Sightings bug : Signatures.read(results).all()) {
            retention.neededBy(bug).forEach(needed::add);
            ofNights.addAll(bug.trail().records());
            if (!bug.count().gone()) {
                openIds.add(bug.signature().id());
            }
        }
        // A bug remembers only its latest runs, and earlier summaries may link to others.
        List<Night> nights =
                retention.perBug() > 0 ? Night.latest(results, IndexPage.NIGHTS) : List.of();
        for (Night night : nights) {
            night.campaigns().forEach(campaign -> ofNights.addAll(campaign.tested().records()));
            night.signatures().stream()
                    .filter(seen -> openIds.contains(seen.id()) || night.equals(nights.getLast()))
                    .flatMap(Night.Seen::quotedRecords)
                    .forEach(needed::add);
        }
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
        return retention.deleted(
                all, needed, ofNights, now, it -> Folders.size(directory(it.name()).path()));
    }

    public void delete(List<Run> runs) {
        runs.forEach(run -> directory(run.name()).delete());
        refresh(Set.of());
    }

    private List<Run> runs(Map<String, Run> known, Set<String> changed) throws IOException {
        Map<String, Run> deleted = new HashMap<>(known);
        List<Run> runs = new ArrayList<>();
        UnlistedFailures failures = new UnlistedFailures(results);
        for (String name : names()) {
            Run run = deleted.remove(name);
            if (run != null && !run.needsReading() && !changed.contains(name)) {
                runs.add(run);
            } else if (directory(name).isRun()) {
                RawFiles.mark(directory(name).nodes());
                runs.add(new Run(name, RunSummary.read(directory(name), failures)));
            } else if (run != null && run.summary().verdict().equals(RunSummary.FAILED)) {
                runs.add(run); // A published copy has no record to read.
            }
        }
        new IndexPage(results).unlinkFromSearches(deleted.values());
        return runs;
    }

    private RunDirectory directory(String name) {
        return new RunDirectory(results.resolve("runs").resolve(name));
    }

    /// The names begin with the time of the start.
    private List<String> names() throws IOException {
        Stream<String> names =
                listFolders("runs").stream().map(folder -> folder.getFileName().toString());
        return names.sorted(Comparator.reverseOrder()).toList();
    }

    /// Lines that cannot be read are ignored, so that their runs are read again.
    private Map<String, Run> known() throws IOException {
        Map<String, Run> known = new HashMap<>();
        byte[] lines = Files.exists(list()) ? Files.readAllBytes(list()) : new byte[0];
        for (String line : new String(lines, StandardCharsets.UTF_8).lines().toList()) {
            try {
                // The line may be `null`.
                Optional.ofNullable(StoredJson.JSON.readValue(line, Run.class))
                        .ifPresent(it -> known.put(it.name(), it));
            } catch (JsonProcessingException damaged) {
                // Its run is read again.
            }
        }
        return known;
    }

    private static String lines(List<Run> runs) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Run run : runs) {
            lines.append(StoredJson.JSON.writeValueAsString(run)).append('\n');
        }
        return lines.toString();
    }

    /// Whether it is missing, empty, or has at least a part of one of our lines.
    private boolean isOurList() throws IOException {
        String text =
                Files.exists(list()) ? Files.readString(list(), StandardCharsets.ISO_8859_1) : "";
        return text.isBlank() || (text.contains("\"summary\":{") && text.contains("\"verdict\":"));
    }

    private boolean isOurs() throws IOException {
        try (InputStream in = Files.newInputStream(page())) {
            return new String(in.readNBytes(OURS.length()), StandardCharsets.UTF_8).equals(OURS);
        }
    }
}
