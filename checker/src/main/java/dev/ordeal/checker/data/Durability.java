package dev.ordeal.checker.data;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.lag.Commits;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.txn.MissingCommits;
import dev.ordeal.checker.txn.Transactions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Checks that the [final reads][FinalReads] show every acknowledged commit, unless it may have been overwritten. An isolation level
/// that ignores real time does not demand that, because it may order these reads before the commit.
///
/// A read that lacks a commit may only lag. So it is evidence if its node was given the time to catch up, as in the last round
/// of a run. If single reads are marked as final, it is evidence only if all of them lack the commit.
public final class Durability extends DataRules {
    public static final String NAME = "durability of commits";

    /// The check that takes its place for a system that may lose commits. It only says so.
    public static final String WAIVED = "durability waived";

    private final Expectations expectations;
    private final Commits commits;
    private final FinalReads reads;
    private final boolean isRun;

    /// A final read that lacks a commit.
    private record Lack(int key, int commit, int read) {}

    private Durability(RunRecord run, Budget budget) {
        super(NAME, run.history(), budget);
        this.expectations = run.expectations();
        this.commits = findCommits(history, run.checks(), budget);
        this.reads = FinalReads.in(history, commits);
        this.isRun = history.nemesis(PhaseEntered.class).findAny().isPresent();
    }

    /// Checks a record. It is undecided if its reads cannot be traced to its commits.
    public static Finding check(RunRecord run, Budget budget) {
        try {
            return new Durability(run, budget).check();
        } catch (IllegalArgumentException e) {
            return Finding.undecided(NAME, String.valueOf(e.getMessage()));
        }
    }

    private static Commits findCommits(History history, List<String> checks, Budget budget) {
        if (IntStream.range(0, history.size()).noneMatch(i -> isOfBank(history.f(i)))) {
            return new MissingCommits(Transactions.of(history, budget), budget);
        }
        Map<String, Long> initial =
                checks.stream()
                        .flatMap(check -> BankSnapshots.bank(check).stream())
                        .map(bank -> bank.initial().amounts())
                        .findFirst()
                        .orElse(Map.of());
        return new MissingTransfers(history, initial, budget);
    }

    private static boolean isOfBank(String f) {
        return f.equals("transfer") || f.equals("write");
    }

    /// Whether this check is about an isolation level, which says nothing about durability.
    public static boolean complements(String check) {
        return TransactionCheck.named(check).isPresent() || BankSnapshots.bank(check).isPresent();
    }

    /// Whether a recorded history says which of its reads are final.
    public static boolean canCheck(History history) {
        return FinalReads.areMarkedIn(history);
    }

    /// Returns the finding of [#WAIVED].
    public static Finding waive() {
        String sentence = "the system may lose commits, so their durability was not checked";
        return new Finding(WAIVED, new Verdict.Valid(sentence), Map.of())
                .withBound(Bound.Kind.UNCHECKED_DURABILITY, sentence);
    }

    /// Finds the keys for which a running test should make another round of final reads.
    public static Set<String> findUnsettledKeys(History history, Bounds bounds) {
        RunRecord run = new RunRecord(history, List.of(), List.of(NAME), Expectations.none());
        Durability soFar = new Durability(run, bounds.start());
        return soFar.commits.changedKeys().stream()
                .filter(soFar::isUnsettled)
                .map(key -> String.valueOf(history.values().get(key)))
                .collect(Collectors.toSet());
    }

    private boolean isUnsettled(int key) {
        try {
            return !findMissingByRead(key).isEmpty();
        } catch (IllegalArgumentException e) {
            return true; // A later read may have an answer that can be judged.
        }
    }

    /// Describes the appends that all final reads lack in a run without this check. Its reads did not wait, so they prove nothing.
    static Optional<Bound> findUnawaitedAppends(
            RunRecord run, Transactions transactions, Budget budget) {
        History history = run.history();
        if (run.checks().contains(NAME) || run.checks().contains(WAIVED) || !history.hasEnded()) {
            return Optional.empty();
        }
        long finalNanos = history.enteredNanos(RunPhase.FINAL);
        Commits commits = new MissingCommits(transactions, budget);
        FinalReads reads = FinalReads.since(finalNanos, history, commits);
        List<Integer> missing =
                commits.changedKeys().stream()
                        .flatMap(key ->
                                findLost(
                                        history, findMissingByRead(commits, reads, key), reads, key)
                                        .stream())
                        .map(Lack::commit)
                        .distinct()
                        .sorted()
                        .toList();
        return missing.stream()
                .findFirst()
                .map(first ->
                        Bound.Kind.UNCHECKED_DURABILITY.saying(
                                "the final reads lack the appends of %s, such as T%s: commits were lost, or all nodes that answered lag. This run did not check durability"
                                        .formatted(
                                                Plural.of(missing.size(), "committed transaction"),
                                                first)));
    }

    private Map<Integer, List<Integer>> findMissingByRead(int key) {
        return findMissingByRead(commits, reads, key);
    }

    /// Finds the final reads of a key that lack commits, with these commits.
    private static Map<Integer, List<Integer>> findMissingByRead(
            Commits commits, FinalReads reads, int key) {
        Map<Integer, List<Integer>> missing = new LinkedHashMap<>();
        reads.answers(key).forEach(read -> missing.put(read, commits.findMissing(read, key)));
        missing.values().removeIf(List::isEmpty);
        return missing;
    }

    /// Finds the commits that every final read after them lacks, each with the last of these reads.
    private static List<Lack> findLost(
            History history, Map<Integer, List<Integer>> missingByRead, FinalReads reads, int key) {
        Map<Integer, List<Integer>> readsByCommit = new LinkedHashMap<>();
        missingByRead.forEach((read, missing) ->
                missing.forEach(commit ->
                        readsByCommit
                                .computeIfAbsent(commit, first -> new ArrayList<>())
                                .add(read)));
        List<Lack> lost = new ArrayList<>();
        readsByCommit.forEach((commit, lacking) -> {
            if (reads.answers(key).stream()
                    .filter(read -> history.invokeRank(read) > history.returnRank(commit))
                    .allMatch(lacking::contains)) {
                lost.add(new Lack(key, commit, lacking.stream().reduce(0, Math::max)));
            }
        });
        return lost;
    }

    @Override
    public Finding check() {
        List<Lack> lost = new ArrayList<>();
        List<Lack> lagging = new ArrayList<>();
        for (int key : commits.changedKeys()) {
            Map<Integer, List<Integer>> missing = findMissingByRead(key);
            lost.addAll(findLost(history, missing, reads, key));
            missing.forEach((read, some) -> lagging.add(new Lack(key, some.getFirst(), read)));
        }
        List<Lack> proven = lost.stream().filter(this::hasWaited).toList();
        proven.forEach(lack -> report("lost commit", lack));
        if (proven.isEmpty() && reads.rounds.exist()) {
            lagging.stream()
                    .filter(this::hasWaited)
                    .forEach(lack -> report("missing commit", lack));
        }
        lagging.stream().findFirst().ifPresent(this::doubtLag);
        return summarize(proven.stream().map(Lack::commit).distinct().count());
    }

    /// Whether the read came after all the time that its node had to catch up. Only a run states how long that is.
    private boolean hasWaited(Lack lack) {
        if (!reads.rounds.exist()) {
            return true;
        }
        boolean hasLimit = expectations.progressNanos() != Long.MAX_VALUE;
        return reads.isInLastRound(lack.read, lack.key)
                && (!isRun || history.hasEnded())
                && (!hasLimit
                        || reads.rounds.waitedNanos(lack.read) >= expectations.progressNanos());
    }

    private void report(String rule, Lack lack) {
        broken(rule + ": %s", describe(lack), the(lack.commit), the(lack.read));
    }

    private String describe(Lack lack) {
        return "T%s %s and was acknowledged, but %s later the final read T%s at %s found %s"
                .formatted(
                        lack.commit,
                        commits.describeChange(lack.commit, lack.key),
                        Descriptions.span(
                                history,
                                history.invokedNanos(lack.read)
                                        - history.returnedNanos(lack.commit)),
                        lack.read,
                        reads.rounds.reader(lack.read),
                        commits.describeAnswer(lack.read, lack.key));
    }

    private void doubtLag(Lack lack) {
        open(
                "%s. That may be lag or a loss: %s",
                describe(lack),
                isRun
                        ? "that node answered no read after its time to catch up was over"
                        : "repeat the final reads until the nodes agree, or pass --may-lose-commits");
    }

    /// A run must read every key that it has changed. A recorded history may have chosen some.
    private Finding summarize(long lostCommits) {
        // Balances do not tell how many transfers are missing.
        boolean atLeast = commits instanceof MissingTransfers;
        count(
                "lost commit",
                new Damage(Damage.Fate.LOST, lostCommits, commits.count(), "commit", 0, atLeast));
        List<Integer> unread =
                commits.changedKeys().stream().filter(key -> reads.answers(key).isEmpty()).toList();
        long unanswered = unread.stream().filter(key -> isRun || reads.wasAsked(key)).count();
        if (unanswered > 0) {
            open(
                    "no final read of %s was answered, so a lost commit could be hidden",
                    Plural.plain(unanswered, "key"));
        }
        Compared compared =
                Compared.of(commits.count(), Unit.TRANSACTION)
                        .and(commits.changedKeys().size() - unread.size(), Unit.KEY);
        Finding finding =
                finding(
                        "the final reads of %s lack none of %s"
                                .formatted(
                                        compared.words(Unit.KEY),
                                        Plural.plain(commits.count(), "acknowledged commit")),
                        compared,
                        Map.of("commits", commits.count(), "lost", lostCommits));
        return unread.isEmpty()
                ? finding
                : finding.withBound(
                        Bound.Kind.UNCHECKED_DURABILITY,
                        "the history has no final read of %s that commits have changed"
                                .formatted(Plural.plain(unread.size(), "key")));
    }
}
