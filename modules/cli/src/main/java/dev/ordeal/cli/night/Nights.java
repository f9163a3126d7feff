package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Campaign;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

record Nights(Path results) {
    /// The number of seeds of a date. The first digits of a seed are the date, so that no night repeats those of another one.
    static final long SEEDS = 100_000_000L;

    private static final long SEEDS_OF_A_NIGHT = 1_000_000L;
    private static final int COMPARED = 7;

    /// The frequency of a bug is estimated from this number of nights.
    private static final long RECENT = 30;

    /// Rarer events vary too much.
    private static final double MIN_EXPECTED = 20;

    /// The last night of this date or the day before if it was interrupted, otherwise a new one.
    Progress begin(String suite, String input, String revision, LocalDate date) {
        Signatures memory = Signatures.read(results);
        for (LocalDate day : List.of(date, date.minusDays(1))) {
            String last = name(day, count(day));
            Optional<Progress> interrupted =
                    Progress.read(results, last)
                            .filter(it -> it.input().equals(input))
                            .filter(it -> it.night().revision().equals(revision))
                            // Resuming would forget what another night has found since.
                            .filter(it ->
                                    List.of(last, it.before().night()).contains(memory.night()));
            if (interrupted.isPresent()
                    && Night.read(results, last).filter(Night::hasEnded).isEmpty()) {
                PrivateFolders.createIn(results, Night.folder(results, last));
                return interrupted.get();
            }
        }
        String name = name(date, count(date) + 1);
        String now = now();
        String state = "not finished";
        List<Seen> seen = List.of();
        Night night =
                new Night(
                        name, suite, revision, now, "", 0, state, List.of(), seen, List.of(),
                        List.of(), List.of());

        Progress begun =
                new Progress(
                        input, memory, night, Map.of(), List.of(), List.of(), Map.of(), List.of());
        PrivateFolders.createIn(results, Night.folder(results, name));
        begun.write(results);
        return begun;
    }

    private int count(LocalDate date) {
        IntStream numbers = IntStream.iterate(1, number -> number + 1);
        Predicate<Integer> exists = it -> Files.exists(Night.folder(results, name(date, it)));
        return (int) numbers.takeWhile(exists::test).count();
    }

    private static String name(LocalDate date, int number) {
        return number == 1 ? date.toString() : date + "-" + number;
    }

    private static String now() {
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /// The shards of a night divide the seeds of its date.
    static long firstSeed(String night, Shard shard) {
        LocalDate date = Night.dateOf(night);
        String number = night.substring(date.toString().length()).replace("-", "");
        long earlier = number.isEmpty() ? 0 : Long.parseLong(number) - 1;
        long day = Long.parseLong(date.toString().replace("-", ""));
        return day * SEEDS + shard.part(SEEDS, "seeds").from() + earlier * SEEDS_OF_A_NIGHT + 1;
    }

    /// What a campaign skipped in the last night that finished the suite.
    List<String> lastSkipped(String suite, String campaign) {
        return Night.newestFirst(results)
                .filter(night -> night.hasEnded() && night.suite().equals(suite))
                .limit(1)
                .flatMap(night -> night.campaigns().stream())
                .filter(counts -> counts.name().equals(campaign))
                .flatMap(counts -> counts.tested().skipped().stream())
                .toList();
    }

    /// Writes the memory, the summaries and the pages of a night that may be killed at any moment.
    NightReport publishUnfinished(Progress progress, Suite suite, Preparations preparations) {
        NightReport report = write(progress, suite, preparations, false);
        new ResultsSite(results).refresh(Set.of());
        return report;
    }

    /// Writes the memory and the summaries. A night that is interrupted here ends again with the same result.
    NightReport end(Progress progress, Suite suite, Preparations preparations) throws IOException {
        NightReport report = write(progress, suite, preparations, true);
        if (suite.keep().perBug() > 0) {
            // It has a copy of the whole memory, and only an interrupted night needs it.
            Folders.delete(Progress.file(results, progress.night().night()));
        }
        return report;
    }

    private NightReport write(
            Progress progress, Suite suite, Preparations preparations, boolean hasEnded) {
        NightReport report = judge(progress, suite, preparations, hasEnded);
        report.signatures().write(results);
        report.writeFiles();
        report.night().write(results);
        return report;
    }

    /// Works out the verdict of a night and the memory after it, and writes nothing.
    NightReport judge(Progress progress, Suite suite, Preparations preparations, boolean hasEnded) {
        Night night = progress.night();
        List<Night> earlier = earlier(progress);
        Memory memory = new Memory(progress, new Absences(earlier, night), suite, hasEnded);
        List<Seen> seen = memory.seen();
        NightVerdict verdict =
                new NightVerdict(progress, seen, suite, preparations.changedVerdicts(), hasEnded);
        List<String> warnings =
                Stream.concat(night.warnings().stream(), verdict.warnings().stream())
                        .distinct()
                        .toList();
        // If the night passes all the same, the suite allows these runs without a verdict.
        boolean passes = verdict.exitCode() == ExitCode.VALID;
        Stream<Bound> allowed =
                passes ? warnings.stream().map(Bound.Kind.UNDECIDED_RUNS::saying) : Stream.empty();
        List<String> allNotes =
                Stream.of(
                                preparations.notes(),
                                night.notes(),
                                memory.notes(),
                                hasEnded ? lessCoverage(night, earlier) : List.<String>of())
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        Night judged =
                new Night(
                        night.night(),
                        night.suite(),
                        night.revision(),
                        night.startedAt(),
                        hasEnded ? now() : "",
                        verdict.exitCode().number(),
                        verdict.sentence(),
                        night.campaigns(),
                        seen,
                        passes ? List.of() : warnings,
                        Stream.concat(night.bounds().stream(), allowed).toList(),
                        allNotes);
        return new NightReport(judged, memory.signatures(), Night.folder(results, night.night()));
    }

    /// The last nights of the suite. They reach back to before the last sighting of each bug that may be gone tonight.
    private List<Night> earlier(Progress progress) {
        Night tonight = progress.night();
        int missed =
                progress.before().all().stream()
                        .filter(bug -> !bug.count().gone())
                        .filter(bug ->
                                bug.trail().passed()
                                        || progress.repetitions().containsKey(bug.signature().id()))
                        .mapToInt(bug -> bug.count().missed())
                        .max()
                        .orElse(0);
        return Night.newestFirst(results)
                .filter(night ->
                        night.suite().equals(tonight.suite())
                                && !night.night().equals(tonight.night()))
                .limit(RECENT + missed)
                .toList()
                .reversed();
    }

    /// Notes half the runs in the same time, and half the events in as many runs: so a slow machine causes one note, not many.
    private static List<String> lessCoverage(Night night, List<Night> earlier) {
        int from = Math.max(0, earlier.size() - COMPARED);
        List<Night> last = earlier.subList(from, earlier.size());
        List<String> notes = new ArrayList<>();
        for (Campaign now : night.campaigns()) {
            List<Campaign> before =
                    last.stream()
                            .flatMap(it -> it.campaigns().stream())
                            .filter(it -> it.name().equals(now.name()))
                            .filter(it -> it.seconds() > 0 && it.runs() > 0)
                            .toList();
            if (before.isEmpty()) {
                continue;
            }
            double runsPerSecond = median(before, it -> it.runs() / it.seconds());
            noteIfFewer(now, "runs", now.runs(), runsPerSecond * now.seconds(), notes);
            before.stream()
                    .flatMap(it -> it.coverage().keySet().stream())
                    .distinct()
                    // A note on the effective faults has said the same.
                    .filter(event -> !event.startsWith(Campaign.COUNTED))
                    .forEach(event -> {
                        double each = median(before, it -> events(it, event) / (double) it.runs());
                        noteIfFewer(now, event, events(now, event), each * now.runs(), notes);
                    });
        }
        return notes;
    }

    private static long events(Campaign campaign, String event) {
        return campaign.coverage().getOrDefault(event, 0L);
    }

    private static double median(List<Campaign> nights, ToDoubleFunction<Campaign> figure) {
        double[] sorted = nights.stream().mapToDouble(figure).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    private static void noteIfFewer(
            Campaign campaign, String what, long seen, double expected, List<String> notes) {
        if (expected >= MIN_EXPECTED && seen <= expected / 2) {
            String same = what.equals("runs") ? "time" : "number of runs";
            String now = String.format(Locale.ROOT, "%s: %,d %s; ", campaign.name(), seen, what);
            String before =
                    String.format(
                            Locale.ROOT,
                            "earlier nightly runs had about %,.0f in the same ",
                            expected);
            notes.add(now + before + same);
        }
    }
}
