package dev.ordeal.checker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.UnknownOutcome;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.Printable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The evidence for a violation: a sentence that a reader can check, and the operations and records that it refers to.
///
/// @param kind of violation in the usual terms, such as `stale read`; empty if it has no name
/// @param operations indexes into the history; for linearizability they are a core, which no order explains, whatever the other
/// operations did
/// @param nodeFacts the nodes' records
/// @param unknownOutcomes the nodes' records of relevant operations without a response
/// @param steps for a cycle of transactions: why each comes before the next, and the last before the first; otherwise empty
/// @param site what failed and where, if that says more than the kind
/// @param rows the rows that the sentence quotes, if a check without code has found some
/// @param rule the name of the broken [Rule]; empty if the check names none for this piece
/// @param atNanos when an observer saw it, on the clock of the history; null if only its operations and records have times
/// @param damage the amount of this kind of damage in the whole history; null unless this is its first piece, and it is counted
/// @param initialKind if its check found this piece first, and then renamed it or put worse damage before it: the kind that it had
///     at first; otherwise empty
public record Evidence(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String kind,
        String sentence,
        List<Integer> operations,
        @JsonProperty("nodes") List<NodeFact> nodeFacts,
        List<UnknownOutcome> unknownOutcomes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> steps,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable FailureSite site,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable OffendingRows rows,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String rule,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable Long atNanos,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable Damage damage,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String initialKind) {
    public Evidence {
        sentence = Printable.line(sentence);
        operations = List.copyOf(operations);
        nodeFacts = List.copyOf(nodeFacts);
        unknownOutcomes = List.copyOf(unknownOutcomes);
        steps = steps.stream().map(Printable::line).toList();
    }

    /// Evidence without a rule and a time of its own.
    public Evidence(
            String kind,
            String sentence,
            List<Integer> operations,
            List<NodeFact> nodeFacts,
            List<UnknownOutcome> unknownOutcomes,
            List<String> steps,
            @Nullable FailureSite site,
            @Nullable OffendingRows rows) {
        this(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                site,
                rows,
                "",
                null,
                null,
                "");
    }

    /// Evidence without a site.
    public Evidence(
            String kind,
            String sentence,
            List<Integer> operations,
            List<NodeFact> nodeFacts,
            List<UnknownOutcome> unknownOutcomes,
            List<String> steps) {
        this(kind, sentence, operations, nodeFacts, unknownOutcomes, steps, null, null);
    }

    /// Evidence without unknown outcomes.
    public Evidence(String sentence, List<Integer> operations, List<NodeFact> nodeFacts) {
        this("", sentence, operations, nodeFacts, List.of(), List.of());
    }

    /// Evidence that consists of operations only.
    public Evidence(String kind, String sentence, List<Integer> operations) {
        this(kind, sentence, operations, List.of(), List.of(), List.of());
    }

    Evidence with(List<UnknownOutcome> outcomes) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                outcomes,
                steps,
                site,
                rows,
                rule,
                atNanos,
                damage,
                initialKind);
    }

    public Evidence at(@Nullable FailureSite other) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                other,
                rows,
                rule,
                atNanos,
                damage,
                initialKind);
    }

    public Evidence withRows(@Nullable OffendingRows others) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                site,
                others,
                rule,
                atNanos,
                damage,
                initialKind);
    }

    public Evidence withNodeFacts(List<NodeFact> facts) {
        return new Evidence(
                kind,
                sentence,
                operations,
                facts,
                unknownOutcomes,
                steps,
                site,
                rows,
                rule,
                atNanos,
                damage,
                initialKind);
    }

    public Evidence breaking(String name) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                site,
                rows,
                name,
                atNanos,
                damage,
                initialKind);
    }

    public Evidence seenAt(long nanos) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                site,
                rows,
                rule,
                nanos,
                damage,
                initialKind);
    }

    public Evidence withDamage(Damage amount) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                site,
                rows,
                rule,
                atNanos,
                amount,
                initialKind);
    }

    public Evidence withInitialKind(String kindAtFirst) {
        return new Evidence(
                kind,
                sentence,
                operations,
                nodeFacts,
                unknownOutcomes,
                steps,
                site,
                rows,
                rule,
                atNanos,
                damage,
                kindAtFirst);
    }

    /// Its sentence, with the amount of damage if it has one.
    public String headline() {
        return damage == null ? sentence : damage.addTo(sentence);
    }

    /// Its kind, or else its rule; empty if it has neither. Pieces with the same symptom are similar.
    public String symptom() {
        return kind.isEmpty() ? rule : kind;
    }
}
