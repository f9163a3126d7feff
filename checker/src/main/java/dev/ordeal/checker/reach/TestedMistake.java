package dev.ordeal.checker.reach;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far a run has tested one mistake.
///
/// @param unmet the first premise of the mistake that does not hold in this run; null if all do, so that an opportunity is required
/// @param advice what would make that premise hold for this system; empty if the premise says all that is known
/// @param extent how far its opportunities went, as in "cut off for 60 s"; empty if there is nothing to say
public record TestedMistake(
        Mistake mistake,
        long opportunities,
        @Nullable Premise unmet,
        String advice,
        String extent) {
    public TestedMistake(
            Mistake mistake, long opportunities, @Nullable Premise unmet, String advice) {
        this(mistake, opportunities, unmet, advice, "");
    }

    TestedMistake withExtent(String other) {
        return new TestedMistake(mistake, opportunities, unmet, advice, other);
    }

    /// Whether the run has tested the easier cases of this mistake, but not the hardest.
    public boolean isPartlyTested() {
        return unmet != null && unmet.isHardestCase();
    }

    public boolean isRequired() {
        return unmet == null;
    }

    /// Whether the run is missing an opportunity that it must have.
    public boolean isLacking() {
        return isRequired() && opportunities == 0;
    }

    /// Whether the run could not test this mistake although the requested faults and nodes would allow it. The verdict mentions
    /// such mistakes.
    public boolean isLeftOut() {
        return opportunities == 0 && unmet != null && !unmet.isUsersChoice();
    }

    /// Names the mistakes that are [left out][#isLeftOut], in one sentence for each reason.
    public static List<String> listLeftOut(List<TestedMistake> mistakes) {
        return mistakes.stream()
                .filter(TestedMistake::isLeftOut)
                .collect(
                        groupingBy(
                                tested -> Objects.requireNonNull(tested.unmet()).whyNot(),
                                LinkedHashMap::new,
                                mapping(tested -> tested.mistake().words(), joining(", or "))))
                .entrySet()
                .stream()
                .map(group ->
                        "not tested whether %s (%s)".formatted(group.getValue(), group.getKey()))
                .toList();
    }

    /// Its form among the figures of a verdict.
    public Map<String, Object> toFigure() {
        Map<String, Object> figure = new LinkedHashMap<>();
        figure.put("mistake", mistake.id());
        figure.put("opportunities", opportunities);
        if (unmet != null) {
            figure.put("unmet", unmet.name());
        }
        if (!advice.isEmpty()) {
            figure.put("advice", advice);
        }
        if (!extent.isEmpty()) {
            figure.put("extent", extent);
        }
        return figure;
    }

    /// Reads what [#toFigure] has made; empty if it is anything else.
    public static Optional<TestedMistake> ofFigure(@Nullable Object figure) {
        if (!(figure instanceof Map<?, ?> fields
                && fields.get("opportunities") instanceof Number count)) {
            return Optional.empty();
        }
        Premise unmet =
                Stream.of(Premise.values())
                        .filter(premise -> premise.name().equals(fields.get("unmet")))
                        .findFirst()
                        .orElse(null);
        String advice = fields.get("advice") instanceof String text ? text : "";
        String extent = fields.get("extent") instanceof String text ? text : "";
        return Mistake.withId(String.valueOf(fields.get("mistake")))
                .map(mistake ->
                        new TestedMistake(mistake, count.longValue(), unmet, advice, extent));
    }
}
