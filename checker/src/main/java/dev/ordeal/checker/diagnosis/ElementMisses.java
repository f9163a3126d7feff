package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.ListsAndTexts;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.ValueSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds all reads of a set or list that lack an element which had been acknowledged or seen. Nothing removes elements, so one has
/// survived if the last reads have it, and is lost if all of them lack it.
final class ElementMisses {
    private static final class Element {
        final int add;

        /// The first operation to return that proves the addition.
        int witness;

        /// The place among the reads of the last one that has it.
        int lastSeen = -1;

        Element(int add) {
            this.add = add;
            witness = add;
        }
    }

    private final History history;
    private final Survival survival;
    private final Budget budget;
    private final List<Element> elements = new ArrayList<>();
    private final Map<Integer, Integer> placeByValue = new HashMap<>();
    private final List<Integer> reads = new ArrayList<>();

    /// For each read, the places of its elements.
    private final Map<Integer, BitSet> contents = new HashMap<>();

    private final List<Miss> misses = new ArrayList<>();
    private final List<Integer> impossibleReads = new ArrayList<>();

    ElementMisses(History history, Survival survival, Budget budget) {
        this.history = history;
        this.survival = survival;
        this.budget = budget;
    }

    /// Returns the misses among the operations of a key; empty if it is no such collection.
    Optional<KeyMisses> find(List<Integer> operations, Model<?> model) {
        String adds =
                switch (model) {
                    case ValueSet _ -> "add";
                    case AppendList list -> list.append();
                    case ListsAndTexts _ -> "append";
                    default -> "";
                };
        for (int i : operations) {
            if (history.f(i).equals(adds)) {
                if (placeByValue.putIfAbsent(history.argumentId(i), elements.size()) != null) {
                    return Optional.empty();
                }
                elements.add(new Element(i));
            } else if (adds.isEmpty() || !survival.isRead(i)) {
                return Optional.empty();
            } else if (history.outcome(i) == Outcome.OK && isCollection(history.resultId(i))) {
                reads.add(i);
            }
        }
        for (int place = 0; place < reads.size(); place++) {
            addContent(place);
        }
        findMisses();
        return Optional.of(new KeyMisses(KeyMisses.Unit.ELEMENT, misses, impossibleReads));
    }

    private boolean isCollection(int value) {
        return value == Values.ABSENT || history.values().isList(value);
    }

    private void addContent(int placeOfRead) {
        int read = reads.get(placeOfRead);
        int list = history.resultId(read);
        int size = list == Values.ABSENT ? 0 : history.values().listSize(list);
        budget.steps(1L + size);
        budget.take(elements.size() / Byte.SIZE);
        BitSet content = new BitSet();
        for (int i = 0; i < size; i++) {
            Integer place = placeByValue.get(history.values().element(list, i));
            if (place != null) {
                content.set(place);
                Element element = elements.get(place);
                element.lastSeen = placeOfRead;
                if (history.returnRank(read) < history.returnRank(element.witness)) {
                    element.witness = read;
                }
            }
        }
        if (content.cardinality() < size) {
            impossibleReads.add(read);
        }
        contents.put(read, content);
    }

    private boolean lacks(int read, int place) {
        budget.step();
        return history.returnRank(elements.get(place).witness) < history.invokeRank(read)
                && !contents.getOrDefault(read, new BitSet()).get(place);
    }

    private void findMisses() {
        List<Integer> lastAnswers = survival.findLastAnswers(reads);
        BitSet survivors = new BitSet();
        for (int place = 0; place < elements.size(); place++) {
            Optional<Miss> loss = findLoss(place, lastAnswers);
            loss.ifPresent(misses::add);
            survivors.set(place, loss.isEmpty());
        }
        for (int read : reads) {
            BitSet absent = (BitSet) survivors.clone();
            absent.andNot(contents.getOrDefault(read, new BitSet()));
            // Elements are in the order of their additions, so the rest began after this read.
            absent.stream()
                    .takeWhile(place ->
                            history.invokeRank(elements.get(place).add) < history.returnRank(read))
                    .filter(place -> lacks(read, place))
                    .findFirst()
                    .ifPresent(place -> misses.add(toMiss(Fate.SURVIVED, place, read)));
        }
    }

    /// Returns the miss of an element that is lost or may be; empty if it has survived.
    private Optional<Miss> findLoss(int place, List<Integer> lastAnswers) {
        Element element = elements.get(place);
        List<Integer> lastReads =
                lastAnswers.isEmpty()
                        ? reads.subList(element.lastSeen + 1, reads.size())
                        : lastAnswers;
        List<Integer> lacking = lastReads.stream().filter(read -> lacks(read, place)).toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        boolean isLost =
                lastAnswers.isEmpty()
                        ? survival.areImplicitlyFinal(lacking)
                                || survival.isLostInFault(element.add, lacking)
                        : lacking.equals(lastAnswers);
        return !isLost && survival.isCommitted(element.add)
                ? Optional.empty()
                : Optional.of(toMiss(isLost ? Fate.LOST : Fate.UNKNOWN, place, lacking.getLast()));
    }

    private Miss toMiss(Fate fate, int place, int read) {
        Element element = elements.get(place);
        boolean isAcknowledged = history.returnRank(element.add) < history.invokeRank(read);
        return new Miss(
                fate,
                read,
                List.of(element.add),
                List.of(isAcknowledged ? element.add : element.witness, read));
    }
}
