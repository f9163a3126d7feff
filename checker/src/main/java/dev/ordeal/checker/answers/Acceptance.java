package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds words such as `accepted` and `queued` in the answer of a change. Some systems say so when it is done, and others when they have
/// only promised to try. So the change counts as done, and an unknown outcome is its second reading.
final class Acceptance {
    private static final String WORDS = "accepted|queued|enqueued";
    private static final Pattern WORD = Pattern.compile(WORDS, Pattern.CASE_INSENSITIVE);

    private static final Set<Row> CHANGES =
            Set.of(Row.WRITE, Row.DELETE, Row.CAS, Row.SUM, Row.TRANSACTION, Row.OWN_CHANGE);

    /// A queue that has accepted an element has done its work.
    private static final String OF_QUEUES = "enqueue|push|offer|send|publish";

    private Acceptance() {}

    /// Suggests the second reading for each such word in an answer, or in the fields of a line, unless the user has explained it.
    static void suggestReadings(AnswerTable table, Request request, @Nullable Object answer) {
        if (!CHANGES.contains(table.row) || Fields.matches(table.f, OF_QUEUES)) {
            return;
        }
        if (isAcceptance(answer) && !request.isValue(answer)) {
            suggest(table, "", answer);
        }
        UserRules.parts(answer)
                .forEach((path, part) -> {
                    boolean isFlag = Boolean.TRUE.equals(part) && Fields.matches(path, WORDS);
                    if (isFlag
                            || (Fields.matches(path, Fields.CODE + "|state|result")
                                    && isAcceptance(part)
                                    && !request.isValue(part))) {
                        suggest(table, path, part);
                    }
                });
    }

    private static boolean isAcceptance(@Nullable Object answer) {
        return answer instanceof String text && WORD.matcher(text).matches();
    }

    private static void suggest(AnswerTable table, String path, @Nullable Object word) {
        if (table.rules.outcome(path, word) == null) {
            String subject = path.isEmpty() ? "" : "." + path;
            table.suggest(Weight.USUAL, subject + "=" + UserRules.spelling(word) + ":unknown");
        }
    }
}
