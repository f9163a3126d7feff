package dev.ordeal.results.report.advice;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Responses;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Finds paged reads whose cursor no response of the run had. Either the list was short, or the description names the wrong field.
final class MissingCursors {
    private MissingCursors() {}

    /// By the name of the read.
    static Map<String, Bound> of(History history) {
        Map<String, Bound> bounds = new TreeMap<>();
        Set<String> turnedAPage = new HashSet<>();
        for (int index = 0; index < history.size(); index++) {
            Responses responses = history.responses(index);
            String read = history.f(index);
            if (!responses.missingCursor().isEmpty()) {
                bounds.put(
                        read,
                        new Bound(
                                Bound.Kind.FIRST_PAGES,
                                "no response to \"%s\" had %s, so only first pages were read. If the list has more, correct  pages"
                                        .formatted(read, responses.missingCursor())));
            } else if (repeatsAStep(responses)) {
                turnedAPage.add(read);
            }
        }
        bounds.keySet().removeAll(turnedAPage);
        return bounds;
    }

    private static boolean repeatsAStep(Responses responses) {
        return responses.all().size() > 1
                && Set.copyOf(responses.all()).size() < responses.all().size();
    }
}
