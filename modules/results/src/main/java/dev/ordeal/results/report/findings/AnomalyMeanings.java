package dev.ordeal.results.report.findings;

import dev.ordeal.checker.Evidence;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Explains the names of anomalies to a reader who does not know the literature.
public final class AnomalyMeanings {
    /// Matches the beginning of a sentence such as `write skew (G2-item): …`.
    private static final Pattern CODE = Pattern.compile("[^:(]+ \\((G[\\w-]+)\\):");

    /// The endings of the names of cycles that need an edge of time, and what each adds to the meaning.
    private static final Map<String, String> QUALIFIERS =
            Map.of(
                    " within a process",
                            " Here the cycle also uses the order in which one process ran its transactions.",
                    " against real time",
                            " Here the cycle also uses that one transaction was acknowledged before another began.");

    private static final String NO_ORDER =
            "these results fit no order in which each operation takes effect at one moment between its call and its response";

    private static final Map<String, String> MEANINGS =
            Map.ofEntries(
                    Map.entry(
                            "write skew",
                            "each transaction read a key without seeing what the next one wrote to it, and all of them committed. Run one at a time, one of them would have seen that write"),
                    Map.entry(
                            "read skew",
                            "a transaction missed a write of another one, although it must come after that one"),
                    Map.entry(
                            "non-adjacent read skew",
                            "transactions missed each other's writes at separate places of a cycle, so their snapshots contradict each other"),
                    Map.entry(
                            "dirty write",
                            "transactions overwrote each other's writes, in opposite orders on different keys"),
                    Map.entry(
                            "circular information flow",
                            "each transaction saw or overwrote a write of the one before it, in a circle"),
                    Map.entry("aborted read", "a transaction read a value whose writer had failed"),
                    Map.entry(
                            "intermediate read",
                            "a transaction read a value that its writer replaced before it committed"),
                    Map.entry(
                            "dirty update",
                            "a committed write builds on a write of a transaction that had failed"),
                    Map.entry(
                            "lost update",
                            "two transactions read the same version of a key and both wrote it, so one of them ignored the other's write"),
                    Map.entry(
                            "fractured read",
                            "a transaction saw some writes of another one, but not all"),
                    Map.entry(
                            "vanished transaction",
                            "a transaction saw a write of another one, and afterwards missed one of its writes"),
                    Map.entry(
                            "effect without its cause",
                            "a transaction saw a write, but not an earlier one on which that write depends"),
                    Map.entry(
                            "reads that go back",
                            "a transaction read a newer state first, and an older one afterwards"),
                    Map.entry(
                            "snapshots in two orders",
                            "two transactions each saw a write that the other missed, so they disagree on the order of the commits"),
                    Map.entry(
                            "reads in two orders",
                            "the reads of a transaction fit no single state between the commits that it saw"),
                    Map.entry(
                            "updates in a circle",
                            "the writing transactions, with at most one that only reads, fit no serial order"),
                    Map.entry("phantom read", "a read returned a value that nobody had written"),
                    Map.entry(
                            "duplicate element",
                            "a list has an element twice, although it was appended once"),
                    Map.entry(
                            "versions in two orders",
                            "the history requires each of some versions of a key to come before the others"),
                    Map.entry(
                            "lists in two orders",
                            "two reads of one list disagree on the order of its elements"),
                    Map.entry(
                            "self-contradiction",
                            "a transaction read something that contradicts its own earlier reads or writes"),
                    Map.entry(
                            "future read",
                            "a transaction read a value that it wrote only afterwards"),
                    Map.entry(
                            "lost commit",
                            "a transaction was acknowledged, but the final reads lack its write"),
                    Map.entry(
                            "lost write",
                            "a write was acknowledged, but later operations behave as if it had not happened"),
                    Map.entry(
                            "data loss or stale read",
                            "a read missed an acknowledged write, and nothing later shows whether that write was still there, for example because the key was overwritten"),
                    Map.entry(
                            "wrong final state",
                            "the reads at the end of the run fit no order of the changes, so the damage lasts"),
                    Map.entry(
                            "count too high",
                            "a counter had a value that its increments cannot reach"),
                    Map.entry(
                            "stale read",
                            "a read returned an older state, although a newer one had been acknowledged or seen before the read began"),
                    Map.entry(
                            "a value came back",
                            "a value was read again after it had been replaced, although nobody wrote it again"),
                    Map.entry("two holders", "two clients held a lock at the same time"),
                    Map.entry(
                            "read from the future",
                            "a read returned a value before its write had begun"),
                    Map.entry(
                            "torn read",
                            "one read returned values of several keys that never existed at the same time"),
                    Map.entry(
                            "impossible count",
                            "a counter had a value that no order of its changes produces"),
                    Map.entry(
                            "phantom element",
                            "an operation returned an element that nobody had added"),
                    Map.entry(
                            "element from the future",
                            "an operation returned an element before its addition had begun"),
                    Map.entry(
                            "element taken twice",
                            "two operations took the same element, although it was added once"),
                    Map.entry(
                            "missed element",
                            "an operation found nothing, although an element had to be there"),
                    Map.entry(
                            "out of order",
                            "an answer does not fit the order in which the elements must leave the queue or stack"),
                    Map.entry(
                            "duplicate id",
                            "two calls got the same id, although each must get its own"),
                    Map.entry(
                            "ids out of order",
                            "a call got a smaller id than one that had ended before it began"),
                    Map.entry(
                            "too many holders",
                            "more clients held a permit at the same time than there are permits"),
                    Map.entry("wrong holder", "the answers of a lock fit no sequence of holders"),
                    Map.entry(
                            "fencing token not greater",
                            "a later holder of a lock got a token that is not greater than an earlier one, so a resource cannot tell which holder is current"),
                    Map.entry(
                            "wrong changes",
                            "a watch reported changes that fit no order of the writes"),
                    Map.entry(
                            "wrong refusal",
                            "an operation was refused, although its condition held at every moment at which it could have taken effect"),
                    Map.entry(
                            "impossible balance",
                            "a read shows balances that no order of the transfers produces"),
                    Map.entry(
                            "wrong total",
                            "the balances of one read do not add up to the money that exists, although transfers only move it"),
                    Map.entry(
                            "negative balance",
                            "an account was overdrawn, although each transfer must check its balance"),
                    Map.entry("missing balance", "a read lacks an account that exists"),
                    Map.entry(
                            "lost element",
                            "the addition of an element was acknowledged, but the element was missing in the end"),
                    Map.entry(
                            "unexpected element",
                            "an operation returned an element that no addition before it explains"),
                    Map.entry(
                            "element twice",
                            "an element was returned twice, although it was added once"),
                    Map.entry("impossible read", NO_ORDER),
                    Map.entry("impossible answer", NO_ORDER),
                    Map.entry("contradicting reads", NO_ORDER),
                    Map.entry("contradicting transactions", NO_ORDER),
                    Map.entry("no order", NO_ORDER));

    private AnomalyMeanings() {}

    /// Returns a sentence such as `"Write skew", G2-item in the literature, means that …`; empty if this kind of evidence has none.
    public static Optional<String> explain(Evidence piece) {
        return findMeaning(piece.kind())
                .map(meaning -> formatName(piece) + " means that " + meaning);
    }

    /// Finds the meaning of a kind of evidence, as the end of a sentence.
    static Optional<String> findMeaning(String kind) {
        for (Map.Entry<String, String> qualifier : QUALIFIERS.entrySet()) {
            if (kind.endsWith(qualifier.getKey())) {
                return findMeaning(kind.replace(qualifier.getKey(), ""))
                        .map(meaning -> meaning + qualifier.getValue());
            }
        }
        return Optional.ofNullable(MEANINGS.get(kind)).map(meaning -> meaning + ".");
    }

    private static String formatName(Evidence piece) {
        String name =
                '"'
                        + piece.kind().substring(0, 1).toUpperCase(Locale.ROOT)
                        + piece.kind().substring(1)
                        + '"';
        Matcher code = CODE.matcher(piece.sentence());
        return code.lookingAt() ? name + ", " + code.group(1) + " in the literature," : name;
    }
}
