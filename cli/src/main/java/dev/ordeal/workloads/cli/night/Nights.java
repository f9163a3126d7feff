package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Campaign;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.cli.night.Campaign.Kind;
import dev.ordeal.workloads.search.Tally;
import dev.ordeal.workloads.search.Tally.Conclusion;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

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
        for (LocalDate day : List.of(date, date.minusDays(1))) {
            String last = name(day, count(day));
            Optional<Progress> interrupted =
                    Progress.read(results, last)
                            .filter(it -> it.input().equals(input))
                            .filter(it -> it.night().revision().equals(revision));
            if (interrupted.isPresent() && Night.read(results, last).isEmpty()) {
                return interrupted.get();
            }
        }
        String name = name(date, count(date) + 1);
        String now = now();
        String state = "not finished";
        List<Seen> seen = List.of();
        Night night =
                new Night(name, suite, revision, now, "", 0, state, List.of(), seen, List.of());
        Signatures memory = Signatures.read(results);
        Progress begun =
                new Progress(input, memory, night, Map.of(), List.of(), List.of(), Map.of());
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

    static LocalDate date(String night) {
        return LocalDate.parse(night.substring(0, "2026-03-01".length()));
    }

    private static String now() {
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /// The shards of a night divide the seeds of its date.
    static long firstSeed(String night, Shard shard) {
        LocalDate date = date(night);
        String number = night.substring(date.toString().length()).replace("-", "");
        long earlier = number.isEmpty() ? 0 : Long.parseLong(number) - 1;
        long day = Long.parseLong(date.toString().replace("-", ""));
        return day * SEEDS + shard.part(SEEDS, "seeds").from() + earlier * SEEDS_OF_A_NIGHT + 1;
    }

    /// Writes the memory and the summary. A night that is interrupted here ends again with the same result.
    Night end(Progress progress, Suite suite, List<String> notes) throws IOException {
        Night night = progress.night();
        List<Night> earlier = earlier(progress);
        Memory memory = new Memory(progress, new Absences(earlier, night), suite);
        List<Seen> seen = memory.seen();
        Set<String> warnings = new LinkedHashSet<>(notes);
        warnings.addAll(night.warnings());
        warnings.addAll(memory.notes());
        warnings.addAll(lessCoverage(night, earlier));
        ExitCode exitCode = exitCode(night, seen, suite, warnings);
        Night ended =
                new Night(
                        night.night(),
                        night.suite(),
                        night.revision(),
                        night.startedAt(),
                        now(),
                        exitCode.number(),
                        sentence(night, seen, exitCode),
                        night.campaigns(),
                        seen,
                        List.copyOf(warnings));
        memory.signatures().write(results);
        ended.write(results);
        if (suite.keep().perBug() > 0) {
            // It has a copy of the whole memory, and only an interrupted night needs it.
            Folders.delete(Progress.file(results, night.night()));
        }
        return ended;
    }

    /// The last nights of the suite. They reach back to before the last sighting of each bug that may be gone
    /// tonight, or is back.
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
        boolean isAnyBack =
                progress.found().stream()
                        .flatMap(bug -> progress.before().find(bug.signature().id()).stream())
                        .anyMatch(bug -> bug.count().gone());
        return Night.newestFirst(results)
                .filter(night ->
                        night.suite().equals(tonight.suite())
                                && !night.night().equals(tonight.night()))
                .limit(isAnyBack ? Long.MAX_VALUE : RECENT + missed)
                .toList()
                .reversed();
    }

    private static ExitCode exitCode(
            Night night, List<Seen> seen, Suite suite, Set<String> warnings) {
        List<ExitCode> codes = new ArrayList<>(List.of(ExitCode.VALID));
        for (Campaign campaign : night.campaigns()) {
            Conclusion conclusion = conclusion(campaign, suite);
            codes.add(conclusion.exitCode());
            warning(campaign, conclusion, suite)
                    .ifPresent(warning -> warnings.add(campaign.name() + ": " + warning));
            if (lacksFaults(campaign)) {
                warnings.add(
                        campaign.name()
                                + ": faults that never took effect: "
                                + String.join(", ", campaign.neverStruck()));
            }
        }
        if (seen.stream().anyMatch(Seen::failsJob)) {
            codes.add(ExitCode.VIOLATED);
        }
        seen.stream()
                .filter(bug -> bug.state() == State.KNOWN && bug.failsJob())
                .forEach(bug ->
                        warnings.add(
                                bug.id()
                                        + " fails the job until it is fixed, or listed under known"));
        return ExitCode.worst(codes);
    }

    /// Without its violations, which the memory of the nights judges.
    private static Conclusion conclusion(Campaign campaign, Suite suite) {
        int percent = suite.undecidedPercent();
        // A search has weighed its undecided tries itself.
        boolean isSearch = campaign.kind().equals(Kind.EXPLORE.key());
        return new Tally()
                .count(ExitCode.VALID, campaign.valid())
                .count(ExitCode.VIOLATED, campaign.violated())
                .count(ExitCode.UNDECIDED, campaign.undecided())
                .count(ExitCode.FAILED, campaign.failed())
                .note(Conclusion.DOUBT, campaign.hasDoubts() && percent < 100)
                .note(Conclusion.NOT_EXERCISED, lacksFaults(campaign))
                .conclusion(
                        new Tally.Thresholds(
                                1, 0, isSearch ? 100 : percent, OptionalInt.of(percent)));
    }

    /// The faults of a simulation are drawn, so nobody asked for them.
    private static boolean lacksFaults(Campaign campaign) {
        return campaign.kind().equals(Kind.RUN.key()) && !campaign.neverStruck().isEmpty();
    }

    /// A doubt got its warning when it arose.
    private static Optional<String> warning(Campaign campaign, Conclusion conclusion, Suite suite) {
        if (campaign.runs() == campaign.failed()) {
            return Optional.of("nothing was tested");
        }
        if (conclusion == Conclusion.BROKEN) {
            return Optional.of(
                    String.format(
                            Locale.ROOT,
                            "%,d of %,d runs failed, because their environment is broken",
                            campaign.failed(),
                            campaign.runs()));
        }
        if (conclusion == Conclusion.TOO_FEW_DECIDED) {
            return Optional.of(
                    String.format(
                            Locale.ROOT,
                            "%,d of %,d runs are undecided; the suite allows %d %%",
                            campaign.undecided(),
                            campaign.runs(),
                            suite.undecidedPercent()));
        }
        return Optional.empty();
    }

    private static String sentence(Night night, List<Seen> seen, ExitCode exitCode) {
        List<String> violations = new ArrayList<>();
        for (State state : State.values()) {
            List<Seen> ids = seen.stream().filter(bug -> bug.state() == state).toList();
            long groups = ids.stream().map(Seen::group).distinct().count();
            if (groups > 0) {
                violations.add(
                        groups
                                + " "
                                + state.name().toLowerCase(Locale.ROOT)
                                + (groups < ids.size() ? " (" + ids.size() + " related ids)" : ""));
            }
        }
        long runs = night.campaigns().stream().mapToLong(Campaign::runs).sum();
        String all = "violations: " + String.join(", ", violations);
        return (violations.isEmpty() ? "no violation" : all)
                + " in "
                + Plural.of(runs, "run")
                + switch (exitCode) {
                    case UNDECIDED -> "; too little was tested";
                    case FAILED -> "; the environment of a campaign is broken";
                    case VALID, VIOLATED, BAD_ARGUMENTS -> "";
                };
    }

    /// Warns about half the runs in the same time, and half the events in as many runs: so a slow machine causes one warning, not many.
    private static List<String> lessCoverage(Night night, List<Night> earlier) {
        int from = Math.max(0, earlier.size() - COMPARED);
        List<Night> last = earlier.subList(from, earlier.size());
        List<String> warnings = new ArrayList<>();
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
            warnIfFewer(now, "runs", now.runs(), runsPerSecond * now.seconds(), warnings);
            before.stream()
                    .flatMap(it -> it.coverage().keySet().stream())
                    .distinct()
                    .forEach(event -> {
                        double each = median(before, it -> events(it, event) / (double) it.runs());
                        warnIfFewer(now, event, events(now, event), each * now.runs(), warnings);
                    });
        }
        return warnings;
    }

    private static long events(Campaign campaign, String event) {
        return campaign.coverage().getOrDefault(event, 0L);
    }

    private static double median(List<Campaign> nights, ToDoubleFunction<Campaign> figure) {
        double[] sorted = nights.stream().mapToDouble(figure).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    private static void warnIfFewer(
            Campaign campaign, String what, long seen, double expected, List<String> warnings) {
        if (expected >= MIN_EXPECTED && seen <= expected / 2) {
            String same = what.equals("runs") ? "time" : "number of runs";
            String now = String.format(Locale.ROOT, "%s: %,d %s; ", campaign.name(), seen, what);
            String before =
                    String.format(
                            Locale.ROOT,
                            "earlier nightly runs had about %,.0f in the same ",
                            expected);
            warnings.add(now + before + same);
        }
    }
}
