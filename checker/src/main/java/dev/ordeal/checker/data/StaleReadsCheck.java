package dev.ordeal.checker.data;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.lag.LaggingReads;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Checks a store whose reads may lag: `stale-reads register`. Changes are linearizable, a read returns a state that its
/// key had before the read ended, and in the [final reads][FinalAnswers] all nodes return the same, latest state.
public final class StaleReadsCheck {
    public static final String LEVEL = "stale-reads";
    public static final List<String> MODELS = List.of("register", "cas-register", "kv", "kv-lists");
    static final String PREFIX = LEVEL + " ";

    private final History history;
    private final LaggingReads lagging;
    private final FinalAnswers answers;
    private final StaleReadsEvidence evidence;

    /// The cores of the keys that are violated however much the reads lag.
    private final Map<Integer, int[]> impossible = new LinkedHashMap<>();

    /// The evidence for the other keys whose final reads differ or are outdated.
    private final Map<Integer, Evidence> behind = new LinkedHashMap<>();

    /// Why the search gave up on a key.
    private final Map<Integer, String> undecided = new LinkedHashMap<>();

    private StaleReadsCheck(History history, Model<?> model, Bounds bounds) {
        this.history = history;
        this.lagging = new LaggingReads(history, model);
        this.answers = new FinalAnswers(history, this::isAcknowledgedChange);
        this.evidence = new StaleReadsEvidence(history, lagging, answers);
        decide(bounds);
    }

    public static Optional<Check> named(String check) {
        return model(check)
                .map(model ->
                        Check.of(
                                check,
                                (run, bounds) ->
                                        new StaleReadsCheck(run.history(), model, bounds)
                                                .finding(check)));
    }

    private static Optional<Model<?>> model(String check) {
        return Optional.of(check)
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .filter(name -> MODELS.contains(name.split(Models.FROM, 2)[0]))
                .flatMap(Models::named);
    }

    public static boolean isName(String check) {
        return model(check).isPresent();
    }

    /// The keys for which a running test should make another round of final reads.
    public static Set<String> unsettledKeys(String check, History history, Bounds bounds) {
        StaleReadsCheck soFar = new StaleReadsCheck(history, model(check).orElseThrow(), bounds);
        return soFar.answers.askedKeys().stream()
                .filter(soFar::isUnsettled)
                .map(key -> String.valueOf(history.values().get(key)))
                .collect(Collectors.toSet());
    }

    private boolean isUnsettled(int key) {
        return behind.containsKey(key)
                || undecided.containsKey(key)
                || answers.reads(key).isEmpty()
                || !answers.silentNodes(key).isEmpty();
    }

    private boolean isAcknowledgedChange(int operation) {
        return history.outcome(operation) == Outcome.OK && !lagging.isRead(operation);
    }

    private void decide(Bounds bounds) {
        Map<Integer, Decision> withFinalReads =
                lagging.unexplained(key -> true, answers.allReads(), bounds);
        Map<Integer, Decision> withLag =
                withFinalReads.isEmpty()
                        ? Map.of()
                        : lagging.unexplained(withFinalReads::containsKey, Set.of(), bounds);
        withFinalReads.forEach((key, decision) -> {
            if (withLag.get(key) instanceof Decision.NotLinearizable violated) {
                impossible.put(key, violated.core());
            } else if (decision instanceof Decision.Open open) {
                undecided.put(key, open.why());
            } else if (decision instanceof Decision.NotLinearizable violated) {
                if (answers.reads(key).isEmpty()) {
                    impossible.put(key, violated.core());
                } else {
                    behind.put(key, evidence.ofLoss(key, violated.core()));
                }
            }
        });
        answers.askedKeys().stream()
                .filter(key -> answers.differ(key) && !impossible.containsKey(key))
                .forEach(key -> behind.put(key, evidence.ofDifference(key)));
    }

    private Finding finding(String check) {
        List<Evidence> pieces = new ArrayList<>();
        if (answers.rounds.exist() && !isCut()) {
            pieces.addAll(behind.values());
        }
        impossible.values().forEach(core -> pieces.add(evidence.ofCore(core)));
        pieces.sort(
                Comparator.comparing(
                        piece -> !Severity.of(check, piece.kind()).equals(Severity.LOST_DATA)));
        long writes = IntStream.range(0, history.size()).filter(this::isAcknowledgedChange).count();
        int lostKeys =
                (int)
                        pieces.stream()
                                .filter(piece -> piece.kind().equals(Damage.LOST_WRITE))
                                .count();
        if (lostKeys > 0 && lostKeys <= writes) {
            pieces.set(
                    0,
                    pieces.getFirst()
                            .withDamage(
                                    new Damage(
                                            Damage.Fate.LOST,
                                            lostKeys,
                                            writes,
                                            "write",
                                            lostKeys,
                                            true)));
        }
        long reads = IntStream.range(0, history.size()).filter(lagging::isRead).count();
        Compared compared = Compared.of(writes, Unit.WRITE).and(reads, Unit.READ);
        if (answers.rounds.exist()) {
            long nodes = answers.allReads().stream().map(answers.rounds::reader).distinct().count();
            compared =
                    compared.and(answers.changedKeys().size() - unreadKeys(), Unit.KEY)
                            .and(nodes, Unit.NODE);
        }
        Finding finding =
                Finding.of(check, pieces, doubts(), valid(compared), compared, List.of(), Map.of());
        return pieces.size() > 1 && pieces.getFirst().damage() == null
                ? finding.withSentence(
                        "%s (and %s)"
                                .formatted(
                                        finding.verdict().sentence(),
                                        Plural.plain(pieces.size() - 1, "more key")))
                : finding;
    }

    private boolean isCut() {
        return history.nemesis(NemesisEvent.PhaseEntered.class).findAny().isPresent()
                && !history.hasEnded();
    }

    private long unreadKeys() {
        return answers.changedKeys().stream().filter(key -> answers.reads(key).isEmpty()).count();
    }

    private List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        undecided.entrySet().stream()
                .findFirst()
                .ifPresent(
                        key -> doubts.add(name(key.getKey()) + " is undecided: " + key.getValue()));
        if (isCut()) {
            doubts.add("the run ended before its nodes had settled, so a loss could be hidden");
        } else if (!answers.rounds.exist()) {
            behind.keySet().stream().findFirst().map(this::lagOrLoss).ifPresent(doubts::add);
        } else if (unreadKeys() > 0) {
            doubts.add(
                    "no final read of %s was answered, so a loss could be hidden"
                            .formatted(Plural.plain(unreadKeys(), "key")));
        } else if (!nodes(answers::silentNodes).isEmpty()) {
            doubts.add(
                    "%s did not answer all final reads, so it is unknown whether the nodes converged"
                            .formatted(nodes(answers::silentNodes)));
        }
        return doubts;
    }

    private String lagOrLoss(int key) {
        return "the last reads of %s are outdated or differ (%s), which may be lag or a loss: read every node after it has settled, and put the nemesis event \"%s\" before these reads"
                .formatted(
                        name(key),
                        evidence.values(answers.reads(key), " read "),
                        OwnEvent.FINAL_READS.f());
    }

    private String valid(Compared compared) {
        String sentence =
                "the order of %s is linearizable, and %s returned only committed values"
                        .formatted(compared.words(Unit.WRITE), compared.words(Unit.READ));
        if (!answers.rounds.exist()) {
            return sentence + "; without final reads, losses and convergence were not checked";
        }
        String refusing = nodes(answers::refusingNodes);
        return "%s; at the end %s had the latest value of %s%s"
                .formatted(
                        sentence,
                        compared.words(Unit.NODE),
                        compared.words(Unit.KEY),
                        refusing.isEmpty() ? "" : "; " + refusing + " refused final reads");
    }

    private String nodes(Function<Integer, Set<String>> ofKey) {
        return answers.askedKeys().stream()
                .flatMap(key -> ofKey.apply(key).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private String name(int key) {
        return key == Values.NONE
                ? "the register"
                : "key " + Descriptions.value(history.values().get(key));
    }
}
