package dev.ordeal.applicationchecks.serial;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Recognizes what a queue notes about a job that had to run again. That differs after a fault in every correct program.
///
/// A count of attempts may also be the data of the application, as in a quiz. So it is only excused in what looks like a job: by its name,
/// or by a column for a lease or a next attempt. The state of the job is still compared.
final class RetryRecords {
    private static final Pattern JOB = Pattern.compile("(?i).*(job|task|queue|outbox).*");
    private static final Pattern LEASE =
            Pattern.compile(
                    "(?i)(run|retry|available|visible|locked|leased?|next_?(attempt|retry|run))_?(at|until|by|after)|last_?error|max_?(attempts|retries)");
    private static final Pattern COUNT =
            Pattern.compile(
                    "(?i)(num_?)?(attempts?|retry|retries|tries|executions?|errors?)(_?(count|made|number))?");

    /// What else a failed attempt leaves in the row of its job. In `output`, pg-boss keeps the error or the return value of the last one.
    private static final Pattern REMAINS =
            Pattern.compile(
                    "(?i)(last_?)?(errors?|exception|backtrace)(_\\w+)?|(attempted|locked)_?by(_?id)?|worker(_?id)?|lock_?version|output");

    /// The tables in which a queue lists each attempt, or its running workers.
    private static final Pattern HISTORY =
            Pattern.compile(
                    "(?i)"
                            + RowsRead.ROWS
                            + "/[^/]*(job|queue)[^/]*_(attempts|executions|errors|events|processes|workers)");

    private RetryRecords() {}

    /// The paths of such fields in which a test differs from its undisturbed request.
    static List<String> in(State state, Pair pair, References references) {
        if (!pair.purpose().needsRecovery() && pair.purpose() != Purpose.WITH_JOB) {
            return List.of();
        }
        Set<String> paths = new TreeSet<>();
        for (List<KeyHistory.Actor> sequence : pair.shown()) {
            State serial = references.after(sequence);
            Set<Field> differing = state.differences(serial);
            List<String> retriedJobs =
                    differing.stream()
                            .filter(field ->
                                    isCountOfJob(field, state)
                                            && max(state, field) > max(serial, field))
                            .map(RetryRecords::parentOf)
                            .toList();
            for (Field field : differing) {
                boolean isOfRetry =
                        COUNT.matcher(nameOf(field)).matches()
                                || REMAINS.matcher(nameOf(field)).matches();
                if (isOfRetry && retriedJobs.contains(parentOf(field))) {
                    paths.add(field.path());
                } else if (HISTORY.matcher(field.read()).matches()) {
                    paths.add(field.read());
                }
            }
        }
        return List.copyOf(paths);
    }

    private static boolean isCountOfJob(Field field, State state) {
        return field.aspect() == Field.Aspect.VALUE
                && COUNT.matcher(nameOf(field)).matches()
                && (JOB.matcher(parentOf(field)).matches()
                        || state.values().keySet().stream()
                                .anyMatch(other ->
                                        parentOf(other).equals(parentOf(field))
                                                && LEASE.matcher(nameOf(other)).matches()));
    }

    /// The change of a number in an older row is a text, such as `"+2"`.
    private static long max(State state, Field field) {
        return state.at(field).stream()
                .map(value -> value.replaceAll("[\"+]", ""))
                .filter(value -> value.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    private static String nameOf(Field field) {
        return field.path().substring(field.path().lastIndexOf('/') + 1);
    }

    private static String parentOf(Field field) {
        return field.path().substring(0, field.path().lastIndexOf('/') + 1);
    }
}
