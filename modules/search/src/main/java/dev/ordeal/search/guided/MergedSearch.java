package dev.ordeal.search.guided;

import dev.ordeal.checker.Bound;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.serial.SerialSummary;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/// Combines the shards of a search into one coverage, one list of bugs and one page.
public final class MergedSearch {
    private final Path directory;
    private final SearchPageWriter page;
    private final List<SearchSummary> summaries = new ArrayList<>();
    private final Map<String, SearchSummary.Doubt> doubts = new LinkedHashMap<>();

    /// By their labels.
    private final Map<String, Discovery> discoveries = new LinkedHashMap<>();

    private final Map<String, Discovery> known = new LinkedHashMap<>();

    /// Creates a new directory for its page.
    public MergedSearch(String title, Path results) {
        directory = SearchDirectory.create(results, title + "-merged").path();
        page = SearchPageWriter.blank(directory, results);
    }

    /// Adds the shard with this number.
    ///
    /// @param shardResults where the records and the journal of the shard may be now
    public void add(SearchShard shard, int number, Path shardResults) {
        SearchSummary summary = shard.summary();
        summaries.add(summary);
        Optional.ofNullable(shard.page()).ifPresent(page::include);
        summary.discoveries()
                .forEach(found ->
                        discoveries.putIfAbsent(found.identity(), located(found, shardResults)));
        summary.known().forEach(found -> known.putIfAbsent(found.identity(), found));
        summary.doubts()
                .forEach(doubt ->
                        doubts.merge(
                                doubt.cause(),
                                withCopiedPlan(doubt, number, shardResults),
                                SearchSummary.Doubt::and));
    }

    private static Discovery located(Discovery found, Path shardResults) {
        Path run = shardResults.resolve("runs").resolve(Path.of(found.run()).getFileName());
        return !found.run().isEmpty() && Files.isDirectory(run) ? found.recordedIn(run) : found;
    }

    private SearchSummary.Doubt withCopiedPlan(
            SearchSummary.Doubt doubt, int number, Path shardResults) {
        Path stored = Path.of(doubt.plan());
        int names = stored.getNameCount();
        Path plan =
                shardResults
                        .resolve("searches")
                        .resolve(stored.subpath(Math.max(0, names - 2), names));
        if (!Files.isRegularFile(plan)) {
            return doubt;
        }
        Path copy = directory.resolve("shard-" + number + "-" + plan.getFileName());
        try {
            Files.copy(plan, copy, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory, e);
        }
        return new SearchSummary.Doubt(
                doubt.cause(), doubt.sentence(), doubt.tries(), copy.toString());
    }

    public Path pageFile() {
        return SearchPage.file(directory);
    }

    /// Writes the page, and returns the result of all shards that were added. Call it once.
    ///
    /// @param missing the numbers of the other shards; empty if there are none
    public SearchSummary finish(String missing) {
        Map<ExitCode, Integer> tries = new EnumMap<>(ExitCode.class);
        summaries.forEach(each ->
                each.results()
                        .forEach((result, count) -> tries.merge(result, count, Integer::sum)));
        known.keySet().removeAll(discoveries.keySet());
        SearchSummary merged =
                new SearchSummary(
                        tries,
                        summaries.stream().mapToLong(SearchSummary::virtualNanos).sum(),
                        // Shards store only the number of their behaviours, which cannot be added.
                        summaries.stream()
                                .map(SearchSummary::curve)
                                .max(Comparator.comparingInt(List::getLast))
                                .orElseThrow(),
                        combined(SearchSummary::reach, MergedSearch::union),
                        List.copyOf(doubts.values()),
                        List.copyOf(discoveries.values()),
                        List.copyOf(known.values()),
                        combined(SearchSummary::bounds, MergedSearch::union),
                        Bound.keepFirstOfEachKind(
                                summaries.stream().flatMap(each -> each.boundsOfTries().stream())),
                        combined(SearchSummary::syscalls, SyscallCounter.Counts::plus),
                        summaries.stream().anyMatch(SearchSummary::interrupted));
        if (!missing.isEmpty()) {
            page.doubt("shard " + missing + " is missing");
        }
        page.write(merged, /* hasEnded= */ true);
        return merged;
    }

    private <T> T combined(Function<SearchSummary, T> part, BinaryOperator<T> sum) {
        return summaries.stream().map(part).reduce(sum).orElseThrow();
    }

    private static Reach union(Reach one, Reach other) {
        return new Reach(
                Stream.concat(one.nodeCounts().stream(), other.nodeCounts().stream())
                        .distinct()
                        .toList(),
                Math.max(one.electionNanos(), other.electionNanos()),
                union(one.events(), other.events(), Math::max),
                union(one.faults(), other.faults(), Boolean::logicalOr),
                union(one.expected(), other.expected(), Boolean::logicalOr),
                union(one.milestones(), other.milestones(), Boolean::logicalOr));
    }

    private static <V> SortedMap<String, V> union(
            Map<String, V> one, Map<String, V> other, BinaryOperator<V> both) {
        SortedMap<String, V> union = new TreeMap<>(one);
        other.forEach((name, value) -> union.merge(name, value, both));
        return union;
    }

    private static SearchBounds union(SearchBounds one, SearchBounds other) {
        Map<List<?>, Measurements.Timer> timers = new LinkedHashMap<>();
        Stream.concat(one.timers().stream(), other.timers().stream())
                .forEach(timer ->
                        timers.merge(
                                List.of(timer.service(), timer.nanos()),
                                timer,
                                (first, second) -> first.fired() ? first : second));
        Map<List<String>, SearchBounds.Cell> grid = new LinkedHashMap<>();
        Stream.concat(one.grid().stream(), other.grid().stream())
                .sorted(
                        Comparator.comparing(SearchBounds.Cell::service)
                                .thenComparing(SearchBounds.Cell::event))
                .forEach(cell ->
                        grid.merge(
                                List.of(cell.service(), cell.event(), cell.fault()),
                                cell,
                                MergedSearch::sum));
        Account account = one.account().plus(other.account());
        Optional<SerialSummary> serial =
                Stream.of(one, other)
                        .flatMap(bounds -> Stream.ofNullable(bounds.serial()))
                        .reduce(SerialSummary::plus);
        // One shard may compare an operation that the other cannot. Only the accounts tell that, if
        // they list the pairs.
        boolean hasLists =
                Stream.of(one, other)
                        .allMatch(bounds ->
                                SerialSummary.of(bounds.account()).equals(bounds.serial()));
        return new SearchBounds(
                one.activeNanos() + other.activeNanos(),
                Math.max(one.longestFaultNanos(), other.longestFaultNanos()),
                Math.max(one.longestUptimeNanos(), other.longestUptimeNanos()),
                List.copyOf(timers.values()),
                one.faultsOff(),
                List.copyOf(grid.values()),
                Math.max(one.leftOutEvents(), other.leftOutEvents()),
                Math.max(one.secondsLeft(), other.secondsLeft()),
                hasLists ? SerialSummary.of(account) : serial.orElse(null),
                account,
                one.state().plus(other.state()),
                one.busiestThread().isEmpty() ? other.busiestThread() : one.busiestThread());
    }

    private static SearchBounds.Cell sum(SearchBounds.Cell one, SearchBounds.Cell other) {
        return new SearchBounds.Cell(
                one.service(),
                one.event(),
                one.fault(),
                one.tries() + other.tries(),
                one.violations() + other.violations(),
                one.isOfFirstPass() || other.isOfFirstPass(),
                one.isUnreached() && other.isUnreached());
    }
}
