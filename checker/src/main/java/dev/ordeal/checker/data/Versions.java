package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Part;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.WatchedRegister;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Judges the versions in responses: revisions of a whole store, or of each key. It assumes only that no change lowers the version,
/// and that a change to another value raises it. Then every linearization has them in ascending order, and
///
/// - a response that came before another operation began has no higher version than that operation,
/// - responses with the same version show the same value,
/// - a response shows the value of the last change up to its version, or one that was written without a version.
///
/// Only registers are judged, because the versions of a deleted key may start again.
public record Versions(History history, Model<?> model) {
    /// The check for runs of a system that promises one rising revision for all keys.
    public static final String REVISIONS = "rising revisions";

    public static Finding neverGoBack(History history) {
        List<Integer> versioned =
                IntStream.range(0, history.size())
                        .filter(i ->
                                history.outcome(i) == Outcome.OK
                                        && history.version(i) != History.NO_VERSION)
                        .boxed()
                        .toList();
        Optional<Evidence> back =
                new Versions(history, Models.named("register").orElseThrow())
                        .againstTime(versioned);
        Compared compared = Compared.of(Math.max(0, versioned.size() - 1), Unit.REVISION);
        return Finding.of(
                REVISIONS,
                back.stream().toList(),
                List.of(),
                "none of %s went back".formatted(compared.words(Unit.REVISION)),
                compared,
                List.of(),
                Map.of());
    }

    /// Two operations whose versions contradict every linearization.
    public static Optional<Evidence> contradiction(History history, Model<?> model) {
        if (model instanceof WatchedRegister) {
            return WatchRevisions.contradiction(history);
        }
        if (!given(history) || model.accesses().isEmpty()) {
            return Optional.empty();
        }
        Versions versions = new Versions(history, model);
        return Arrays.stream(Part.split(history, model))
                .filter(versions::isRegister)
                .flatMap(part -> versions.contradiction(part).stream())
                .findFirst();
    }

    /// Whether any response has a version.
    static boolean given(History history) {
        return IntStream.range(0, history.size())
                .anyMatch(i -> history.version(i) != History.NO_VERSION);
    }

    private boolean isRegister(Part part) {
        return IntStream.range(0, part.size())
                .allMatch(i -> model.accesses().containsKey(history.f(part.operation(i))));
    }

    private Optional<Evidence> contradiction(Part part) {
        List<Integer> versioned = new ArrayList<>();
        Set<Integer> writtenWithout = new HashSet<>();
        for (int place = 0; place < part.size(); place++) {
            int i = part.operation(place);
            if (history.outcome(i) == Outcome.OK && history.version(i) != History.NO_VERSION) {
                versioned.add(i);
            } else if (changes(i)) {
                writtenWithout.add(shown(i));
            }
        }
        return againstTime(versioned).or(() -> againstValues(versioned, writtenWithout));
    }

    private Access access(int i) {
        return Objects.requireNonNull(model.accesses().get(history.f(i)));
    }

    private boolean changes(int i) {
        return access(i) != Access.READ && history.outcome(i) != Outcome.FAILED;
    }

    /// The value after an operation.
    private int shown(int i) {
        return switch (access(i)) {
            case READ -> history.resultId(i);
            case WRITE -> history.argumentId(i);
            case CAS -> history.values().element(history.argumentId(i), 1);
        };
    }

    /// @param operations in the order of their invocations
    private Optional<Evidence> againstTime(List<Integer> operations) {
        List<Integer> byReturn = new ArrayList<>(operations);
        byReturn.sort(Comparator.comparingInt(history::returnRank));
        int returned = 0;
        int newest = -1;
        for (int i : operations) {
            for (; history.returnRank(byReturn.get(returned)) < history.invokeRank(i); returned++) {
                int before = byReturn.get(returned);
                if (newest < 0 || history.version(before) > history.version(newest)) {
                    newest = before;
                }
            }
            if (newest >= 0 && history.version(i) < history.version(newest)) {
                String sentence = "%s with version %s, though before that %s with %s";
                return Optional.of(evidence(newest, i, sentence));
            }
        }
        return Optional.empty();
    }

    private Optional<Evidence> againstValues(List<Integer> operations, Set<Integer> unversioned) {
        List<Integer> inOrder = new ArrayList<>(operations);
        inOrder.sort(
                Comparator.<Integer>comparingLong(history::version)
                        .thenComparing(i -> !changes(i)));
        int change = -1;
        int last = -1;
        for (int i : inOrder) {
            int value = shown(i);
            if (value == Values.NONE) {
                continue;
            }
            boolean same = last >= 0 && history.version(last) == history.version(i);
            if (same && shown(last) != value) {
                return Optional.of(evidence(last, i, "%s with version %s, and %s with %s"));
            }
            boolean explained = change < 0 || unversioned.contains(value) || shown(change) == value;
            if (!explained && !changes(i)) {
                String sentence =
                        "%s with version %s, though the last change up to there is %s with %s";
                return Optional.of(evidence(change, i, sentence));
            }
            last = i;
            change = changes(i) ? i : change;
        }
        return Optional.empty();
    }

    private Evidence evidence(int first, int second, String sentence) {
        String one = Descriptions.operation(history, first);
        String other = Descriptions.operation(history, second);
        String whole =
                sentence.formatted(other, history.version(second), one, history.version(first));
        return new Evidence("version out of order", whole, List.of(first, second));
    }
}
