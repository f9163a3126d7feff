package dev.ordeal.applicationchecks.serial;

import static dev.ordeal.applicationchecks.serial.SerialCheck.ANSWERS;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.failure.FailureSite;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A result of a pair that no serial order has. It is identified by its [#site].
///
/// @param pair as the user names it: `close + rename`, or `interrupted pay`
/// @param variant [Variant#NONE] if it was not recorded
/// @param field the path of the first of the rows
/// @param isConfirmed whether the history has it on several keys, after late work, with enough references and controls
/// @param keys the episodes that show it
/// @param fault that of the first of these episodes, in words
/// @param operations the indexes of that episode's pair, and of the last read of the field
/// @param headings of the columns: the serial results, and what happened
/// @param rows the fields that differ
/// @param contradiction null if it was not recorded
public record Anomaly(
        String pair,
        Variant variant,
        String field,
        Kind kind,
        boolean isConfirmed,
        List<String> keys,
        String fault,
        List<Integer> operations,
        List<String> headings,
        List<Row> rows,
        @Nullable Contradiction contradiction)
        implements Serializable {
    /// A verdict that was read from its file has the anomalies as maps.
    static final ObjectMapper JSON =
            JsonMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS).build();

    public static final Comparator<Anomaly> GRAVEST_FIRST =
            Comparator.comparing((Anomaly anomaly) -> !anomaly.damagesData())
                    .thenComparing(Anomaly::onlyLacksEffects)
                    .thenComparing(Anomaly::kind);

    public Anomaly {
        variant = Objects.requireNonNullElse(variant, Variant.NONE);
    }

    /// The most serious first.
    public enum Kind {
        LOST_UPDATE,
        DUPLICATE,
        BOTH_ACCEPTED,
        HALF_DONE,
        WRONG_STATE,

        /// A store has lost what it had acknowledged. The pair is the name of its crash.
        LOST_DATA,

        /// The data is right.
        SERVER_ERROR;

        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// A field, with a cell for each heading.
    public record Row(String field, List<String> cells) implements Serializable {}

    /// What happened, against what serial requests do.
    ///
    /// @param words for the sentence, after the name of the pair
    /// @param elements the objects of the list that is wrong, each as a JSON text
    /// @param isShownByBothOrders whether both requests succeeded, and the two serial orders of just these requests show what is wrong
    /// @param missingEffects the routes, as in `outside/mails`, whose missing effects are all that is wrong after a fault; mostly empty
    /// @param name says more than the [Kind], which is part of the id of a bug; mostly empty
    public record Contradiction(
            String words,
            List<String> elements,
            boolean isShownByBothOrders,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> missingEffects,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String name)
            implements Serializable {
        public Contradiction(String words, List<String> elements, boolean isShownByBothOrders) {
            this(words, elements, isShownByBothOrders, List.of(), "");
        }

        Contradiction ofMissingEffects(List<String> routes) {
            return routes.isEmpty()
                    ? this
                    : new Contradiction(
                            words, elements, isShownByBothOrders, routes, "missing outside effect");
        }

        Contradiction named(String other) {
            return new Contradiction(words, elements, isShownByBothOrders, missingEffects, other);
        }
    }

    /// Those that violate the check.
    public static List<Anomaly> allIn(Judgement judgement) {
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(SerialCheck.NAME))
                .flatMap(finding ->
                        Stream.ofNullable(finding.details().figures().get(SerialCheck.ANOMALIES)))
                .flatMap(anomalies -> Stream.of(JSON.convertValue(anomalies, Anomaly[].class)))
                .toList();
    }

    /// Whether no late work can repair it: an outside service has got a request too often.
    public boolean cannotBeRepaired() {
        return kind == Kind.DUPLICATE && Field.isWithin(field, SerialCheck.OUTSIDE);
    }

    /// The first field of the reads that is wrong; `answers` if they are all right.
    public String damagedField() {
        return field.equals(ANSWERS) && rows.size() > 1 ? rows.get(1).field : field;
    }

    public boolean damagesData() {
        return !damagedField().equals(ANSWERS) && kind != Kind.SERVER_ERROR && !onlyLacksEffects();
    }

    /// Whether a fault has only cost a call to an outside service. Many programs send a mail once, and accept its loss.
    public boolean onlyLacksEffects() {
        return !missingEffects().isEmpty();
    }

    public List<String> missingEffects() {
        return contradiction == null ? List.of() : contradiction.missingEffects;
    }

    /// Whether many teams accept it, so that it must not end a search that could still find wrong data.
    public boolean mayBeTolerated() {
        return kind == Kind.LOST_DATA || kind == Kind.SERVER_ERROR;
    }

    /// A note on the wrong fields that another anomaly with its site lacks, if that one is reported in its place.
    public Optional<String> damageBeyond(Anomaly reported) {
        Set<String> shown = reported.rows.stream().map(Row::field).collect(Collectors.toSet());
        String further =
                rows.stream()
                        .map(Row::field)
                        .filter(path -> !shown.contains(path))
                        .distinct()
                        .collect(Collectors.joining(", "));
        return Optional.of(
                        "%s: with %s, these fields were wrong too: %s"
                                .formatted(site().inWords(), fault, further))
                .filter(note -> !further.isEmpty());
    }

    /// `book + book (at the limit)`
    public String pairWithVariant() {
        return pair + variant.suffix();
    }

    /// The experiment and the damage, of which the id of its bug is made.
    public FailureSite site() {
        return new FailureSite(
                pairWithVariant(), kind.words(), mayBeTolerated() ? "" : damagedField(), "");
    }

    /// Its sentence with all that tells it from other anomalies, for where no table follows.
    public String fullSentence() {
        return sentence(pairWithVariant());
    }

    /// The kind of its evidence. Stored ids of bugs are made of it, so the wording must not change.
    public String symptom() {
        return pair + ": " + field;
    }

    public String sentence() {
        return sentence(pair);
    }

    private String sentence(String requests) {
        return "%s: %s %s, %s"
                .formatted(
                        contradiction == null || contradiction.name.isEmpty()
                                ? kind.words()
                                : contradiction.name,
                        pair.contains(" + ") ? "in" : "after",
                        requests,
                        contradiction == null
                                ? damagedField()
                                        + " is "
                                        + rows.get(damagedField().equals(field) ? 0 : 1)
                                                .cells
                                                .getLast()
                                : contradiction.words);
    }

    /// The line with which the user tolerates it. It belongs under `serial`, unless a store has lost data.
    public String acceptingLine() {
        if (kind == Kind.LOST_DATA) {
            return "tolerates: {\"%s\": false}".formatted(pair);
        }
        List<String> fields =
                onlyLacksEffects()
                        ? missingEffects().stream()
                                .map(route -> inYaml(SerialCheck.MISSING + route))
                                .toList()
                        : rows.stream().map(Row::field).distinct().map(Anomaly::inYaml).toList();
        return "accept: {%s: %s}"
                .formatted(
                        pairWithVariant(),
                        fields.size() == 1 ? fields.getFirst() : fields.toString());
    }

    private static String inYaml(String path) {
        return path.matches("(" + SerialCheck.MISSING + ")?\\w[\\w/*.@~-]*")
                ? path
                : "'" + path.replace("'", "''") + "'";
    }

    Anomaly explainedBy(List<String> otherHeadings, Contradiction other) {
        return new Anomaly(
                pair,
                variant,
                field,
                kind,
                isConfirmed,
                keys,
                fault,
                operations,
                otherHeadings,
                rows,
                other);
    }

    Anomaly seenOn(List<String> allKeys, boolean confirmed) {
        return new Anomaly(
                pair,
                variant,
                field,
                kind,
                confirmed,
                allKeys,
                fault,
                operations,
                headings,
                rows,
                contradiction);
    }
}
