package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.migration.HistoryMigration;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Says whether a replay is the run that was recorded, and otherwise from where on it differs and what else has changed.
public record ReplayComparison(RunDirectory recorded, RunDirectory replayed) {
    public String sentence() {
        Optional<String> difference = difference(/* isBeginning= */ false);
        return Printable.line(
                difference
                        .map(where -> where + ". " + causes())
                        .orElse("the replay is the same as the recorded run"));
    }

    /// Empty if the histories are equal.
    ///
    /// @param isBeginning whether the replay was stopped, so that only what it has counts
    public Optional<String> difference(boolean isBeginning) {
        try (BufferedReader earlier = Files.newBufferedReader(recorded.history(), ISO_8859_1);
                BufferedReader later = Files.newBufferedReader(replayed.history(), ISO_8859_1)) {
            Map<String, Integer> openByProcess = new HashMap<>();
            int invoked = 0;
            while (true) {
                String was = earlier.readLine();
                String is = later.readLine();
                if (is == null && (was == null || isBeginning)) {
                    return Optional.empty();
                }
                JsonNode event = event(was);
                String process = event.path("process").asText();
                if (isEnd(event) && event(is).path("f").asText().equals(OwnEvent.KEY_PROBE.f())) {
                    return Optional.empty(); // The recorded run did not probe its keys.
                }
                if (!Objects.equals(was, is)
                        && (event.isMissingNode()
                                || !event.equals(
                                        HistoryMigration.removeUnrecordedKeys(event(is), event)))) {
                    return Optional.of(
                            "the replay is not the recorded run: it differs from operation %s on"
                                    .formatted(openByProcess.getOrDefault(process, invoked)));
                }
                if (event.path("type").asText().equals("invoke")) {
                    openByProcess.put(process, invoked++);
                } else {
                    openByProcess.remove(process);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isEnd(JsonNode event) {
        return event.at("/value/phase").asText().equals(RunPhase.END.toString());
    }

    private static JsonNode event(@Nullable String line) {
        try {
            return StoredJson.JSON.readTree(Objects.requireNonNullElse(line, ""));
        } catch (JsonProcessingException torn) {
            return StoredJson.JSON.missingNode();
        }
    }

    private String causes() {
        Optional<RunInputs> earlier;
        try {
            earlier = RunInputs.read(recorded);
        } catch (RecordException e) {
            return String.valueOf(e.getMessage());
        }
        Optional<RunInputs> later = RunInputs.read(replayed);
        if (later.isEmpty()) {
            return "It was interrupted";
        }
        if (earlier.isEmpty()) {
            return "That run was interrupted, or an earlier version of Ordeal made it";
        }
        List<String> changes = later.get().changesSince(earlier.get());
        return changes.isEmpty()
                ? "Versions, programs and variables are the same: the plan was changed, or a program depends on something that the seed does not control"
                : "What else differs: " + String.join("; ", changes);
    }
}
