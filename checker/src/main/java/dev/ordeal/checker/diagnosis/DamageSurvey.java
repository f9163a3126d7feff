package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.FewerReads;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Part;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.StepModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds every class of damage in the violated keys of a history, and counts it. An engine stops at one violation of a key, which may
/// be the mildest. The survey changes no verdict.
public final class DamageSurvey {
    /// The kinds of damage become part of bug ids, so the limits are in steps, which do not depend on how busy the machine is.
    private static final long STEPS_TO_LIST = 200_000_000;

    private static final long STEPS_TO_DECIDE = 2_000_000;
    private static final int BYTES_AN_OPERATION = 200;

    private static final String WRONG_REFUSAL = "wrong refusal";

    /// The kinds that say that a read has missed a write, but come from a look at a few operations.
    private static final Set<String> MISSES =
            Set.of(Damage.STALE_READ, Damage.LOST_WRITE, Damage.LOST_ELEMENT, WRONG_REFUSAL);

    /// The kinds that say no more than that some reads are wrong.
    private static final Set<String> VAGUE =
            Set.of("impossible read", "contradicting reads", "impossible count");

    /// A violated key, with the evidence that its engine has found.
    public record Violated(Part part, Evidence first) {}

    private final String check;
    private final History history;
    private final Model<?> model;
    private final Budget budget;
    private final Budget explaining;
    private final Diagnoser diagnoser;
    private final Survival survival;
    private final Map<Fate, Tally> tallies = new EnumMap<>(Fate.class);
    private final Set<KeyMisses.Unit> units = new HashSet<>();

    /// The damage of one fate in all keys.
    private static final class Tally {
        long count;
        int keys;
    }

    /// Whether every miss of every key is counted.
    private boolean isComplete = true;

    /// Whether a read of any key has returned the value of a failed change.
    private boolean hasAbortedRead;

    /// @param isCommitted whether the log on which all nodes agree has an operation
    public DamageSurvey(
            String check,
            History history,
            Model<?> model,
            IntPredicate isCommitted,
            Bounds bounds) {
        this.check = check;
        this.history = history;
        this.model = model;
        budget = bounds.start();
        explaining = bounds.startExplaining();
        diagnoser = new Diagnoser(history);
        survival = new Survival(history, diagnoser.lossOrLag, isCommitted);
    }

    /// Returns evidence for each class of damage in each key, the worst first. The first piece of each fate has its amount.
    public List<Evidence> survey(List<Violated> keys) {
        List<Optional<KeyMisses>> listed = keys.stream().map(key -> listMisses(key.part)).toList();
        listed.forEach(key -> key.ifPresent(found -> found.misses().forEach(survival::noteLag)));
        List<Optional<Evidence>> impossibleReads =
                IntStream.range(0, keys.size())
                        .mapToObj(i -> findImpossibleRead(keys.get(i), listed.get(i)))
                        .toList();
        hasAbortedRead =
                Stream.concat(
                                keys.stream().map(Violated::first),
                                impossibleReads.stream().flatMap(Optional::stream))
                        .anyMatch(piece -> piece.kind().equals("aborted read"));
        List<Evidence> pieces = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            pieces.addAll(examine(keys.get(i), listed.get(i), impossibleReads.get(i)));
        }
        String firstKind = keys.getFirst().first.kind();
        if (!pieces.getFirst().kind().equals(firstKind)) {
            pieces.set(0, pieces.getFirst().withInitialKind(firstKind));
        }
        return addAmounts(Severity.sortWorstFirst(check, pieces));
    }

    private Optional<KeyMisses> listMisses(Part part) {
        Budget own = budget.part(STEPS_TO_LIST);
        try {
            own.take((long) BYTES_AN_OPERATION * part.size());
            List<Integer> operations =
                    IntStream.range(0, part.size()).mapToObj(part::operation).toList();
            if (model instanceof Counter counter) {
                return new CounterMisses(history, counter, survival, own).find(operations);
            }
            return new RegisterMisses(history, model, survival, own)
                    .find(operations)
                    .or(() -> new ElementMisses(history, survival, own).find(operations, model));
        } catch (Exhausted e) {
            return Optional.empty();
        } finally {
            own.release();
        }
    }

    /// Finds the evidence for the first read of a key whose answer no change explains.
    private Optional<Evidence> findImpossibleRead(Violated key, Optional<KeyMisses> listed) {
        return listed.flatMap(it -> it.impossibleReads().stream().findFirst())
                .flatMap(read -> decideWith(key, other -> other == read))
                .map(this::nameImpossibleRead)
                .filter(piece -> !MISSES.contains(piece.kind()));
    }

    /// Returns the evidence of a key, beginning with the piece that stands for the engine's.
    private List<Evidence> examine(
            Violated key, Optional<KeyMisses> listed, Optional<Evidence> impossibleRead) {
        if (model instanceof StepModel) {
            isComplete = false;
            findFate(key.first.kind()).ifPresent(fate -> count(fate, 1));
            return List.of(key.first);
        }
        KeyMisses.Unit unit = listed.map(KeyMisses::unit).orElseGet(() -> findUnit(key.part));
        units.add(unit);
        isComplete &= listed.isPresent();
        List<Miss> misses =
                listed.stream()
                        .flatMap(it -> it.misses().stream())
                        .filter(miss -> !isLostUpdate(key, miss))
                        .map(survival::doubtEarlyLoss)
                        .toList();
        List<Evidence> pieces = new ArrayList<>();
        for (Fate fate : Fate.values()) {
            List<Miss> same = misses.stream().filter(miss -> miss.fate() == fate).toList();
            if (!same.isEmpty()) {
                pieces.add(describeAll(key, unit, same));
            }
        }
        if (!isExplainedByAbortedReads(key.first)) {
            placeFirst(key, misses, pieces);
        }
        impossibleRead.ifPresent(piece -> addIfNewClass(pieces, piece));
        if (pieces.stream().map(this::severity).noneMatch(Severity.LOST_DATA::equals)) {
            Optional<Evidence> lasting =
                    decideWith(key, survival::isFinal)
                            .filter(piece -> !isExplainedByAbortedReads(piece))
                            .flatMap(piece -> nameLastingDamage(key, piece, misses));
            lasting.ifPresent(piece -> addIfNewClass(pieces, piece));
            QueueLosses.findCore(history, key.part)
                    .map(core -> diagnose(key, core, ""))
                    .filter(piece -> piece.kind().equals(Damage.LOST_ELEMENT))
                    .ifPresent(piece -> pieces.add(classify(key, piece)));
        }
        return List.copyOf(pieces);
    }

    /// Finds what the changes of a key are called whose misses are not listed.
    private KeyMisses.Unit findUnit(Part part) {
        boolean isQueue =
                IntStream.range(0, part.size())
                        .mapToObj(i -> history.operation(part.operation(i)))
                        .anyMatch(Queues::takes);
        return isQueue ? KeyMisses.Unit.ELEMENT : KeyMisses.Unit.WRITE;
    }

    /// Whether a failed change explains this refusal. If some failed changes take effect, as when a client repeats a request, then a
    /// refused compare-and-set does not show which value it has found.
    private boolean isExplainedByAbortedReads(Evidence piece) {
        return hasAbortedRead && piece.kind().equals(WRONG_REFUSAL);
    }

    /// Whether the engine's evidence already describes this miss, as two compare-and-sets of one value.
    private static boolean isLostUpdate(Violated key, Miss miss) {
        return key.first.kind().equals("lost update")
                && key.first.operations().contains(miss.reader())
                && key.first.operations().containsAll(miss.writes());
    }

    /// Puts the engine's evidence before the listed misses, or moves the piece to the front that describes the same read.
    private void placeFirst(Violated key, List<Miss> misses, List<Evidence> pieces) {
        Evidence first = nameImpossibleRead(key.first);
        boolean mayBeMiss = MISSES.contains(key.first.kind()) || VAGUE.contains(key.first.kind());
        Optional<Fate> fate =
                misses.stream()
                        .filter(miss -> first.operations().contains(miss.reader()))
                        .map(Miss::fate)
                        .findFirst()
                        // The reads before the proof of a loss are not listed.
                        .or(() ->
                                misses.stream()
                                        .map(Miss::fate)
                                        .filter(Fate.LOST::equals)
                                        .findFirst());
        if (mayBeMiss && fate.isPresent() && severity(first) != Severity.CHANGED_DATA) {
            List<Fate> fates = misses.stream().map(Miss::fate).distinct().sorted().toList();
            pieces.addFirst(pieces.remove(fates.indexOf(fate.get())));
        } else {
            pieces.addFirst(classify(key, first));
        }
    }

    /// Counts the misses of one fate in a key, and describes one of them.
    private Evidence describeAll(Violated key, KeyMisses.Unit unit, List<Miss> misses) {
        Miss first = misses.getFirst();
        Fate fate = first.fate();
        List<Integer> ofEngine = key.first.operations();
        boolean fitsEngine =
                MISSES.contains(key.first.kind())
                        && misses.stream()
                                .anyMatch(miss ->
                                        ofEngine.contains(miss.reader())
                                                && !Collections.disjoint(ofEngine, miss.writes()));
        Evidence example =
                first.core().isEmpty()
                        ? describeCount(key, first)
                        : describe(key, fitsEngine ? ofEngine : first.core(), fate, unit);
        if (!example.kind().equals(Diagnosis.CAME_BACK)) {
            count(fate, countDamage(unit, misses));
        }
        return example;
    }

    private long countDamage(KeyMisses.Unit unit, List<Miss> misses) {
        if (misses.getFirst().fate() == Fate.SURVIVED) {
            return misses.size();
        }
        if (unit == KeyMisses.Unit.INCREMENT) {
            isComplete = false;
            return misses.stream().mapToInt(miss -> miss.writes().size()).max().orElseThrow();
        }
        return misses.stream()
                .flatMap(miss -> miss.writes().stream())
                .distinct()
                .filter(survival::isAcknowledgedChange)
                .count();
    }

    private void count(Fate fate, long count) {
        Tally tally = tallies.computeIfAbsent(fate, _ -> new Tally());
        tally.count += count;
        tally.keys += count > 0 ? 1 : 0;
    }

    private Evidence describeCount(Violated key, Miss miss) {
        List<Integer> core =
                decideWith(key, read -> read == miss.reader()).orElse(key.first).operations();
        String happened =
                Descriptions.operation(history, miss.reader())
                        + " is less than the increments that had been acknowledged before it";
        return toEvidence(key, miss.fate(), KeyMisses.Unit.INCREMENT, happened, core);
    }

    private Evidence describe(Violated key, List<Integer> core, Fate fate, KeyMisses.Unit unit) {
        // The last two operations are the miss itself. The report shows the others in a table.
        String listed =
                core.stream()
                        .sorted()
                        .skip(Math.max(0, core.size() - 2))
                        .map(i -> Descriptions.operation(history, i))
                        .collect(Collectors.joining(", and then ", "no order explains ", ""));
        Diagnosis diagnosis = diagnoser.diagnose(toArray(core), listed, fate);
        return diagnosis.kind().equals(Diagnosis.CAME_BACK)
                ? new Evidence(diagnosis.kind(), diagnosis.sentence(key.part.key()), core)
                : toEvidence(key, fate, unit, diagnosis.happened(), core);
    }

    private static Evidence toEvidence(
            Violated key, Fate fate, KeyMisses.Unit unit, String happened, List<Integer> core) {
        String kind =
                switch (fate) {
                    case LOST ->
                            unit == KeyMisses.Unit.ELEMENT
                                    ? Damage.LOST_ELEMENT
                                    : Damage.LOST_WRITE;
                    case UNKNOWN -> Damage.LOSS_OR_STALE_READ;
                    case SURVIVED -> Damage.STALE_READ;
                };
        return new Evidence(kind, new Diagnosis(kind, happened).sentence(key.part.key()), core);
    }

    /// Gives a miss that is not listed the name of its fate, and counts it. Other evidence stays as it is.
    private Evidence classify(Violated key, Evidence piece) {
        if (!MISSES.contains(piece.kind())) {
            return piece;
        }
        isComplete = false;
        if (piece.operations().stream().map(history::operation).anyMatch(Queues::takes)) {
            count(Fate.LOST, 1);
            return piece;
        }
        Fate fate =
                survival.doubtEarlyLoss(
                                new CoreFate(history, survival).findMiss(piece.operations()))
                        .fate();
        if (fate == Fate.SURVIVED && piece.kind().equals(WRONG_REFUSAL)) {
            return piece;
        }
        count(fate, 1);
        boolean isElement = piece.kind().equals(Damage.LOST_ELEMENT);
        return findFate(piece.kind()).equals(Optional.of(fate))
                ? piece
                : describe(
                        key,
                        piece.operations(),
                        fate,
                        isElement ? KeyMisses.Unit.ELEMENT : KeyMisses.Unit.WRITE);
    }

    /// Tells a count that no increments can reach from one that has missed some.
    private Evidence nameImpossibleRead(Evidence piece) {
        boolean isTooHigh =
                piece.kind().equals("impossible count")
                        && piece.operations().size() == 1
                        && survival.isRead(piece.operations().getFirst());
        return isTooHigh
                ? new Evidence("count too high", piece.sentence(), piece.operations())
                : piece;
    }

    /// Names a violation that remains without the reads of the load, and so is no mere stale read; empty if a miss describes it.
    private Optional<Evidence> nameLastingDamage(Violated key, Evidence piece, List<Miss> misses) {
        List<Integer> finalReads =
                piece.operations().stream()
                        .filter(i -> survival.isFinal(i) && survival.isRead(i))
                        .toList();
        if ((piece.operations().equals(key.first.operations()) && MISSES.contains(piece.kind()))
                || misses.stream().anyMatch(miss -> finalReads.contains(miss.reader()))) {
            return Optional.empty();
        }
        if (MISSES.contains(piece.kind()) || severity(piece).harmsData() || finalReads.isEmpty()) {
            return Optional.of(classify(key, piece));
        }
        String sentence = "wrong final state: " + piece.sentence();
        return Optional.of(new Evidence("wrong final state", sentence, piece.operations()));
    }

    private Optional<Evidence> decideWith(Violated key, IntPredicate keepsRead) {
        return FewerReads.findViolation(
                        key.part,
                        model,
                        keepsRead,
                        budget.part(STEPS_TO_DECIDE),
                        explaining.part(STEPS_TO_DECIDE))
                .map(result -> {
                    Decision.NotLinearizable violated =
                            (Decision.NotLinearizable) result.decision();
                    Evidence piece =
                            diagnose(
                                    key,
                                    Arrays.stream(violated.core()).boxed().toList(),
                                    violated.sentence());
                    // Other proofs can be verified only against the whole key, so the first one
                    // stays.
                    return Linearizability.provesByCores(result.engine())
                            ? piece
                            : new Evidence(piece.kind(), piece.sentence(), key.first.operations());
                });
    }

    private Evidence diagnose(Violated key, List<Integer> core, String sentenceOfEngine) {
        Diagnosis diagnosis = diagnoser.diagnose(toArray(core), sentenceOfEngine);
        return new Evidence(diagnosis.kind(), diagnosis.sentence(key.part.key()), core);
    }

    private void addIfNewClass(List<Evidence> pieces, Evidence piece) {
        if (pieces.stream().map(this::severity).noneMatch(severity(piece)::equals)) {
            pieces.add(piece);
        }
    }

    private Severity severity(Evidence piece) {
        return Severity.of(check, piece.kind());
    }

    private static Optional<Fate> findFate(String kind) {
        return switch (kind) {
            case Damage.LOST_WRITE, Damage.LOST_ELEMENT -> Optional.of(Fate.LOST);
            case Damage.LOSS_OR_STALE_READ -> Optional.of(Fate.UNKNOWN);
            case Damage.STALE_READ -> Optional.of(Fate.SURVIVED);
            default -> Optional.empty();
        };
    }

    private List<Evidence> addAmounts(List<Evidence> pieces) {
        Set<Fate> counted = new HashSet<>();
        return pieces.stream()
                .map(piece ->
                        findFate(piece.kind())
                                .filter(counted::add)
                                .flatMap(this::sumUp)
                                .map(piece::withDamage)
                                .orElse(piece))
                .toList();
    }

    private Optional<Damage> sumUp(Fate fate) {
        Tally tally = tallies.getOrDefault(fate, new Tally());
        // The operations of a user's model have names that do not say which of them only read.
        boolean countsAll = model instanceof StepModel;
        boolean countsReads = fate == Fate.SURVIVED;
        long total =
                IntStream.range(0, history.size())
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .filter(i -> countsAll || (countsReads ? survival.isRead(i) : isCounted(i)))
                        .count();
        if (tally.count == 0 || tally.count > total) {
            return Optional.empty();
        }
        String noun = countsAll ? "operation" : nameUnit(fate);
        return Optional.of(new Damage(fate, tally.count, total, noun, tally.keys, !isComplete));
    }

    private String nameUnit(Fate fate) {
        KeyMisses.Unit unit = units.size() == 1 ? units.iterator().next() : KeyMisses.Unit.WRITE;
        return fate == Fate.SURVIVED ? "read" : unit.name().toLowerCase(Locale.ROOT);
    }

    private boolean isCounted(int operation) {
        return !survival.isRead(operation) && !Queues.takes(history.operation(operation));
    }

    private static int[] toArray(List<Integer> operations) {
        return operations.stream().mapToInt(Integer::intValue).toArray();
    }
}
