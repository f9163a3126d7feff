package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds all reads of a register that return a value after it had been replaced. Each value must be written only once.
///
/// A write has replaced a value if it began after that value was acknowledged or seen, or if it is a compare-and-set of that value.
/// It has survived if it is seen again after the read, or a value that compare-and-sets have made from it.
/// It is lost if the register goes on from the old value instead, by a
/// compare-and-set or in all final reads.
final class RegisterMisses {
    private static final int NOBODY = -1;

    /// One value of the register.
    private final class Version {
        final int writer;

        /// The reads and compare-and-sets that found it, in the order of their calls.
        final List<Integer> readers = new ArrayList<>();

        /// The values that compare-and-sets made from it.
        final List<Version> successors = new ArrayList<>();

        /// The value from which a compare-and-set made it, if one did.
        @Nullable Version origin;

        /// The rank of the last call that found it or a value that was made from it; -1 if none did.
        int lastNeededRank = -1;

        /// The first operation to return that proves the write.
        int witness;

        Version(int writer) {
            this.writer = writer;
            witness = writer;
        }

        int knownRank() {
            return writer == NOBODY ? -1 : history.returnRank(witness);
        }

        int lastSeenRank() {
            return readers.isEmpty() ? -1 : history.invokeRank(readers.getLast());
        }
    }

    private final History history;
    private final Model<?> model;
    private final Survival survival;
    private final Budget budget;
    private final Map<Integer, Version> byValue = new LinkedHashMap<>();
    private final TreeMap<Integer, Version> byInvocation = new TreeMap<>();
    private final List<Integer> reads = new ArrayList<>();
    private final List<Miss> misses = new ArrayList<>();
    private final List<Integer> impossibleReads = new ArrayList<>();

    RegisterMisses(History history, Model<?> model, Survival survival, Budget budget) {
        this.history = history;
        this.model = model;
        this.survival = survival;
        this.budget = budget;
    }

    /// Returns the misses among the operations of a key; empty if it is no such register.
    Optional<KeyMisses> find(List<Integer> operations) {
        if (!operations.stream().allMatch(i -> model.accesses().containsKey(history.f(i)))
                || !operations.stream().allMatch(this::addWrite)) {
            return Optional.empty();
        }
        operations.forEach(this::addReader);
        findLastNeeds();
        List<Integer> lastAnswers = survival.findLastAnswers(reads);
        byValue.values().forEach(version -> findMisses(version, lastAnswers));
        return Optional.of(new KeyMisses(KeyMisses.Unit.WRITE, misses, impossibleReads));
    }

    private Access access(int operation) {
        return Objects.requireNonNull(model.accesses().get(history.f(operation)));
    }

    private boolean isInitial(int value) {
        return value != Values.NONE
                && Core.orAbsent(history.values().get(value)).equals(model.initial());
    }

    private int writtenValue(int change) {
        int argument = history.argumentId(change);
        return access(change) == Access.CAS ? history.values().element(argument, 1) : argument;
    }

    /// Returns false if the operation writes a value that is not unique.
    private boolean addWrite(int operation) {
        if (access(operation) == Access.READ || history.outcome(operation) == Outcome.FAILED) {
            return true;
        }
        int value = writtenValue(operation);
        Version version = new Version(operation);
        byInvocation.put(history.invokeRank(operation), version);
        return value != Values.NONE && !isInitial(value) && byValue.put(value, version) == null;
    }

    private void addReader(int operation) {
        Access access = access(operation);
        if (access == Access.WRITE || history.outcome(operation) == Outcome.FAILED) {
            return;
        }
        int value =
                access == Access.CAS
                        ? history.values().element(history.argumentId(operation), 0)
                        : history.resultId(operation);
        Version found =
                isInitial(value)
                        ? byValue.computeIfAbsent(value, _ -> new Version(NOBODY))
                        : byValue.get(value);
        if (access == Access.CAS && found != null) {
            Version made = Objects.requireNonNull(byValue.get(writtenValue(operation)));
            made.origin = found;
            found.successors.add(made);
        }
        if (history.outcome(operation) != Outcome.OK || value == Values.NONE) {
            return;
        }
        if (access == Access.READ) {
            reads.add(operation);
        }
        if (found == null) {
            impossibleReads.add(operation);
            return;
        }
        found.readers.add(operation);
        if (history.returnRank(operation) < found.knownRank()) {
            found.witness = operation;
        }
    }

    /// Passes the last sighting of each value on to its origins. The latest come first, so that each value is visited once.
    private void findLastNeeds() {
        List<Version> versions = new ArrayList<>(byValue.values());
        versions.sort(Comparator.comparingInt(Version::lastSeenRank).reversed());
        for (Version seen : versions) {
            Version needed = seen;
            while (needed != null && needed.lastNeededRank < seen.lastSeenRank()) {
                needed.lastNeededRank = seen.lastSeenRank();
                needed = needed.origin;
            }
        }
    }

    /// Lists the values that had replaced one before its last read began, in the order in which that became known.
    private List<Version> listNewer(Version old) {
        int lastRank = old.lastSeenRank();
        Stream<Version> later =
                old.knownRank() < lastRank
                        ? byInvocation.subMap(old.knownRank(), lastRank).values().stream()
                        : Stream.empty();
        List<Version> candidates = Stream.concat(old.successors.stream(), later).toList();
        budget.steps(1L + candidates.size());
        return candidates.stream()
                .filter(version -> !version.equals(old) && version.knownRank() < lastRank)
                .distinct()
                .sorted(Comparator.comparingInt(Version::knownRank))
                .toList();
    }

    /// A reader of an old value, with the values that it has missed.
    ///
    /// @param seenAgain one of these that was seen after it, if there is any
    private record OldRead(int reader, List<Version> missed, Optional<Version> seenAgain) {}

    private List<OldRead> listOldReads(Version old) {
        List<Version> newer = listNewer(old);
        List<OldRead> oldReads = new ArrayList<>();
        int missed = 0;
        Version seenLast = null;
        for (int reader : old.readers) {
            while (missed < newer.size()
                    && newer.get(missed).knownRank() < history.invokeRank(reader)) {
                Version next = newer.get(missed++);
                if (seenLast == null || next.lastNeededRank > seenLast.lastNeededRank) {
                    seenLast = next;
                }
            }
            if (seenLast != null) {
                oldReads.add(
                        new OldRead(
                                reader,
                                newer.subList(0, missed),
                                Optional.of(seenLast)
                                        .filter(it ->
                                                it.lastNeededRank > history.returnRank(reader))));
            }
        }
        return oldReads;
    }

    private void findMisses(Version old, List<Integer> lastAnswers) {
        List<OldRead> oldReads = listOldReads(old);
        Optional<OldRead> proof = findProofOfLoss(old, oldReads, lastAnswers);
        proof.ifPresent(read -> add(Fate.LOST, old, read, read.missed));
        int lost = proof.map(read -> read.missed.size()).orElse(0);
        for (OldRead read : oldReads) {
            if (read.missed.size() <= lost || access(read.reader) == Access.CAS) {
                continue;
            }
            Version newest = read.missed.getLast();
            // A node that lacks a write in its last answer may never get it.
            Optional<Version> survivor =
                    read.seenAgain
                            .filter(_ -> !lastAnswers.contains(read.reader))
                            .or(() ->
                                    Optional.of(newest)
                                            .filter(it -> survival.isCommitted(it.writer)));
            if (survivor.isPresent()) {
                add(Fate.SURVIVED, old, read, List.of(survivor.get()));
            } else if (read.missed.stream().allMatch(it -> isAcknowledgedLater(it, read))) {
                // It only contradicts another read, of a write that went on to succeed.
                add(Fate.SURVIVED, old, read, List.of(newest));
            } else {
                add(Fate.UNKNOWN, old, read, read.missed.subList(lost, read.missed.size()));
            }
        }
    }

    private Optional<OldRead> findProofOfLoss(
            Version old, List<OldRead> oldReads, List<Integer> lastAnswers) {
        List<OldRead> unrefuted =
                oldReads.stream().filter(read -> read.seenAgain.isEmpty()).toList();
        if (unrefuted.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> readers = unrefuted.stream().map(OldRead::reader).toList();
        OldRead last = unrefuted.getLast();
        boolean endsWithOldValue =
                lastAnswers.isEmpty()
                        ? isLastState(last)
                                && readers.size() > 1
                                && survival.areImplicitlyFinal(readers)
                        : lastAnswers.contains(last.reader) && old.readers.containsAll(lastAnswers);
        if (endsWithOldValue) {
            return Optional.of(last);
        }
        OldRead first = unrefuted.getFirst();
        return unrefuted.stream()
                .filter(read -> access(read.reader) == Access.CAS)
                .filter(read -> !survival.isCommitted(read.missed.getLast().writer))
                .findFirst()
                .or(() ->
                        Optional.of(first)
                                .filter(_ ->
                                        survival.isLostInFault(
                                                first.missed.getLast().writer, readers)));
    }

    private boolean isAcknowledgedLater(Version write, OldRead read) {
        return history.outcome(write.writer) == Outcome.OK
                && history.returnRank(write.writer) > history.invokeRank(read.reader);
    }

    private boolean isLastState(OldRead read) {
        return !reads.isEmpty() && reads.getLast() == read.reader;
    }

    private void add(Fate fate, Version old, OldRead read, List<Version> missed) {
        budget.steps(missed.size());
        budget.take(8L * missed.size());
        List<Integer> core =
                Stream.of(old.witness, missed.getLast().witness, read.reader)
                        .filter(operation -> operation != NOBODY)
                        .distinct()
                        .sorted()
                        .toList();
        misses.add(
                new Miss(fate, read.reader, missed.stream().map(it -> it.writer).toList(), core));
    }
}
