package dev.ordeal.nemesis.client;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What clients send and receive for operations that run one at a time, for somebody who debugs a description.
public final class Transcript {
    /// Errors that the application or the client has decided on. The others may come from a service that is still starting.
    private static final Pattern LASTING_ERROR =
            Pattern.compile("HTTP (?!50[234])\\d{3}|SQLSTATE|exit code|not sent|nested deeper");

    /// One operation.
    ///
    /// @param lines the requests, the responses, and at last the outcome
    /// @param isAnswered whether it was done or refused
    public record Entry(String name, String heading, List<String> lines, boolean isAnswered) {}

    private final List<Entry> entries = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    /// Whether an operation may succeed once the services have started.
    public static boolean mayBeStarting(Completion completion) {
        return switch (completion) {
            case Completion.Ok done -> false;
            case Completion.Refused refused -> false;
            case Completion.Failed(String why) -> !LASTING_ERROR.matcher(why).find();
            case Completion.Unknown(String why) -> !LASTING_ERROR.matcher(why).find();
        };
    }

    /// Runs an operation and makes its entry, which replaces that of a failed attempt at the same operation.
    public Completion record(
            Operation operation, Duration timeout, ReportingClient client, ResponseLog log)
            throws Exception {
        Completion completion;
        try {
            completion = DeepResults.storable(client.invoke(operation, timeout, log));
        } catch (Exception e) {
            String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
            end(operation, new Completion.Unknown(why), ErrorKind.OTHER);
            throw e;
        }
        end(operation, completion, log.responses(completion).errorKind());
        return completion;
    }

    public synchronized void add(String line) {
        lines.add(line);
    }

    public void addValue(String label, @Nullable Object value) {
        add(label + " = " + JSON.valueToTree(value));
    }

    private synchronized void end(
            Operation operation, Completion completion, @Nullable ErrorKind error) {
        String heading =
                operation.f()
                        + (operation.key() == null ? "" : " " + operation.key())
                        + (operation.argument() == null
                                ? ""
                                : " " + JSON.valueToTree(operation.argument()));
        if (!entries.isEmpty()
                && !entries.getLast().isAnswered
                && entries.getLast().heading.equals(heading)) {
            entries.removeLast();
        }
        lines.add(
                switch (completion) {
                    case Completion.Ok done ->
                            done.seen() instanceof Result.Value(var value)
                                    ? "done: " + JSON.valueToTree(value)
                                    : "done";
                    case Completion.Refused refused -> "refused";
                    case Completion.Failed(String why) -> "NOT DONE: " + why;
                    case Completion.Unknown(String why) -> "UNKNOWN: " + why;
                });
        entries.add(
                new Entry(
                        operation.f(),
                        heading,
                        List.copyOf(lines),
                        completion instanceof Completion.Ok
                                || completion instanceof Completion.Refused
                                || error == ErrorKind.REFUSED_HALFWAY));
        lines.clear();
    }

    /// Adds lines to the last entry.
    ///
    /// @param isOptional whether it counts as answered whatever its outcome
    public synchronized void amendLast(List<String> more, boolean isOptional) {
        if (!entries.isEmpty()) {
            Entry last = entries.removeLast();
            entries.add(
                    new Entry(
                            last.name,
                            last.heading,
                            Stream.concat(last.lines.stream(), more.stream()).toList(),
                            last.isAnswered || isOptional));
        }
    }

    /// Removes all later entries.
    public synchronized void keepFirst(int count) {
        entries.subList(count, entries.size()).clear();
    }

    public synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }
}
