package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What the references of a pair say about the field of an anomaly. If a later version of the program lacks one of these conditions, its
/// races may match their references although the bug is still there.
public record Exposure(String field, List<Condition> conditions) {
    public enum Condition {
        COMPARED("the description no longer compares %s"),
        /// In either order. This is the condition for an anomaly in the answers.
        REFUSED(
                "one at a time, neither request is refused any more, perhaps because a limit has changed"),
        SHOWN("the reads no longer show %s, or it differs between equal serial runs"),
        CHANGED("the requests no longer change %s"),
        /// A request changes the field on its own, but not after the other one.
        LIMITED(
                "one at a time, the second request now changes %s too, perhaps because a limit has changed");

        private final String ifMissing;

        Condition(String ifMissing) {
            this.ifMissing = ifMissing;
        }
    }

    public Exposure {
        conditions = List.copyOf(conditions);
    }

    /// For a finding of which only the id is known. Its symptom is a [site][Anomaly#site], or [the kind of its evidence][Anomaly#symptom].
    public static Exposure ofSymptom(String symptom) {
        String damage = symptom.replaceFirst("^.*?: ", "");
        String field =
                damage.startsWith(Anomaly.Kind.BOTH_ACCEPTED.words())
                        ? SerialCheck.ANSWERS
                        : damage.replaceFirst("^[a-z ]+? in ", "");
        if (damage.startsWith(Anomaly.Kind.SERVER_ERROR.words())) {
            return new Exposure(SerialCheck.SERVER_ERRORS, List.of(Condition.COMPARED));
        }
        return new Exposure(
                field,
                List.of(
                        Condition.COMPARED,
                        field.equals(SerialCheck.ANSWERS) ? Condition.REFUSED : Condition.SHOWN));
    }

    /// Why a run with today's references could not show the anomaly; empty if it could.
    public Optional<String> lostIn(Exposure today) {
        return conditions.stream()
                .filter(condition -> !today.conditions.contains(condition))
                .findFirst()
                .map(condition -> condition.ifMissing.replace("%s", field));
    }

    static Exposure of(String field, SerialCheck check, Pair pair, References references) {
        Evaluation evaluation =
                new Evaluation(new Field(field, Field.Aspect.VALUE), check, pair, references);
        return new Exposure(
                field, Stream.of(Condition.values()).filter(evaluation::holds).toList());
    }

    private record Evaluation(Field field, SerialCheck check, Pair pair, References references) {
        boolean holds(Condition condition) {
            boolean isOfAnswers = field.path().equals(SerialCheck.ANSWERS);
            return switch (condition) {
                case COMPARED ->
                        (isOfAnswers
                                        || field.path().equals(SerialCheck.SERVER_ERRORS)
                                        || lastReads().anyMatch(this::hasRead))
                                && Stream.concat(
                                                check.ignored().stream(),
                                                pair.acceptedBy(check).stream())
                                        .noneMatch(field::isWithin);
                case REFUSED ->
                        isOfAnswers
                                && pair.isRace()
                                && pair.shown().stream()
                                        .map(order -> references.of(order).getFirst())
                                        .noneMatch(serial ->
                                                serial.first().isDone()
                                                        && serial.second().isDone());
                case SHOWN ->
                        (references.noise.paths().stream().noneMatch(field::isWithin)
                                        || hasRelation())
                                && (pair.sequences().stream()
                                                .anyMatch(sequence -> !after(sequence).isEmpty())
                                        || lastReads().anyMatch(this::hasField));
                case CHANGED -> pair.sequences().stream().map(this::after).distinct().count() > 1;
                case LIMITED ->
                        !pair.countsOnce()
                                && (limits(pair.a(), pair.b()) || limits(pair.b(), pair.a()));
            };
        }

        private boolean hasRelation() {
            return pair.sequences().stream()
                    .flatMap(sequence -> after(sequence).keySet().stream())
                    .anyMatch(inside ->
                            inside.aspect().isRelation() && inside.path().equals(field.path()));
        }

        private boolean limits(Actor first, Actor second) {
            return after(pair.then(first, second)).equals(after(pair.then(first)))
                    && !after(pair.then(second)).equals(after(pair.then()));
        }

        /// The values of the field, and of those inside it.
        private Map<Field, List<String>> after(List<Actor> sequence) {
            Map<Field, List<String>> values = new TreeMap<>(references.after(sequence).values());
            values.keySet().removeIf(other -> !other.isWithin(field.path()));
            return values;
        }

        private Stream<KeyHistory.Reads> lastReads() {
            return pair.sequences().stream()
                    .map(sequence -> references.of(sequence).getFirst().rounds().getLast());
        }

        private boolean hasRead(KeyHistory.Reads reads) {
            return reads.results().containsKey(field.read())
                    || reads.statuses().containsKey(field.read());
        }

        /// A [State] omits `null` and empty lists, which may be all that a correct program ever has there.
        private boolean hasField(KeyHistory.Reads reads) {
            JsonNode result = reads.results().get(field.read());
            String pointer =
                    field.path().substring(field.read().length()).replace(Field.ELEMENTS, "/0");
            return result != null && !result.at(pointer).isMissingNode();
        }
    }
}
