package dev.ordeal.checker.reach;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far a run has tested one mistake.
///
/// @param unmet the first premise of the mistake that does not hold in this run; null if all do, so that an opportunity is required
public record TestedMistake(Mistake mistake, long opportunities, @Nullable Premise unmet) {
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

    /// Its form among the figures of a verdict.
    public Map<String, Object> toFigure() {
        Map<String, Object> figure = new LinkedHashMap<>();
        figure.put("mistake", mistake.id());
        figure.put("opportunities", opportunities);
        if (unmet != null) {
            figure.put("unmet", unmet.name());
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
        return Mistake.withId(String.valueOf(fields.get("mistake")))
                .map(mistake -> new TestedMistake(mistake, count.longValue(), unmet));
    }
}
