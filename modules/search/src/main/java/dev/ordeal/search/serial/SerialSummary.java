package dev.ordeal.search.serial;

import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Sighting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The serial part of an [Account], by the names of the pairs. `--json` prints these components.
///
/// @param suspected the pairs with an anomaly that is neither confirmed nor explained
/// @param notReached the pairs that the budget did not reach, or not at every call
/// @param noise the fields that were not compared, because they differ between equal serial runs
/// @param whyUndecided empty if the search may be valid
public record SerialSummary(
        List<String> passed,
        List<String> violated,
        List<String> suspected,
        List<Gap> notCompared,
        List<String> notReached,
        List<String> noise,
        List<String> notes,
        String whyUndecided) {
    private static final int MAX_NAMES = 6;

    public static final SerialSummary OF_REPLICATED_SYSTEM =
            new SerialSummary(
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(new Gap("all pairs", "the system is not searched as an application")),
                    List.of(),
                    List.of(),
                    List.of(),
                    "serial needs a single node, or several services without a leader: leave it out, or add  --ignore serial");

    /// A pair or a request that could not be compared, wholly or in part.
    public record Gap(String name, String why) {}

    public static SerialSummary of(Account account) {
        return new SerialSummary(
                names(account, State.PASSED),
                names(account, State.VIOLATED),
                names(account, State.SUSPECTED),
                account.pairs(State.NOT_COMPARABLE).stream()
                        .map(pair -> new Gap(pair.subject(), pair.reason()))
                        .toList(),
                account.unlisted().contains(Kind.RACE)
                        ? List.of("all, since the requests were not listed yet")
                        : names(account, State.PENDING),
                account.remarksOn(Account.Topic.NOISE).stream().sorted().toList(),
                Stream.concat(
                                account.anomalies(Sighting.Status.DISMISSED).stream()
                                        .map(Sighting::sentence),
                                account.remarksOn(Account.Topic.NOTE).stream())
                        .toList(),
                account.whySerialIsUndecided().orElse(""));
    }

    private static List<String> names(Account account, State state) {
        return account.pairs(state).stream().map(ListedExperiment::subject).toList();
    }

    /// The result of two shards, which have different pairs.
    public SerialSummary plus(SerialSummary other) {
        return new SerialSummary(
                union(passed, other.passed),
                union(violated, other.violated),
                union(suspected, other.suspected),
                union(notCompared, other.notCompared),
                union(notReached, other.notReached),
                union(noise, other.noise),
                union(notes, other.notes),
                whyUndecided.isEmpty() ? other.whyUndecided : whyUndecided);
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    /// Scripts read this line.
    public String headline() {
        return Stream.of(passed, violated, suspected, notCompared, notReached)
                        .allMatch(List::isEmpty)
                ? "Serial check: no operation changes anything, so nothing was compared"
                : "Serial check (serializability of requests): %s (of %s)"
                        .formatted(
                                counts(),
                                Plural.plain(
                                        Stream.of(
                                                        passed,
                                                        violated,
                                                        suspected,
                                                        notCompared,
                                                        notReached)
                                                .mapToInt(List::size)
                                                .sum(),
                                        "pair"));
    }

    public String counts() {
        return "%s passed, %s violated, %s not compared, %s not reached"
                        .formatted(
                                passed.size(),
                                violated.size(),
                                notCompared.size(),
                                notReached.size())
                + (suspected.isEmpty() ? "" : ", " + suspected.size() + " suspected");
    }

    /// One sentence for each reason why pairs were not compared.
    public List<String> gapsInWords() {
        Map<String, List<String>> byReason =
                notCompared.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Gap::why,
                                        LinkedHashMap::new,
                                        Collectors.mapping(Gap::name, Collectors.toList())));
        return byReason.entrySet().stream()
                .map(gap -> "Not compared: %s: %s".formatted(some(gap.getValue()), gap.getKey()))
                .toList();
    }

    private static String some(List<String> names) {
        return Descriptions.firstOf(names, MAX_NAMES, ", ");
    }
}
