package dev.ordeal.results.report.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.LoggedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which calls between replicas the requests of a finding show.
final class ReplicaCallsTest {
    private static final long MICRO = 1_000;
    private static final String HEARTBEAT = "POST /sync {\"changes\": []}";
    private static final String COPY = "POST /sync {\"changes\": [[\"k\", 8]]}";

    private final List<String> calls = new ArrayList<>();

    /// Each machine has one thread, and each hop takes 10 µs.
    private void addCall(long fromMicros, long toMicros, String from, String to, String request) {
        ObjectNode line = StoredJson.JSON.createObjectNode();
        line.put("protocol", "http").put("from", from).put("to", to);
        line.put("sent", fromMicros * MICRO).put("sentBy", 1);
        line.put("read", (fromMicros + 10) * MICRO).put("readBy", 1);
        line.put("answered", (toMicros - 10) * MICRO).put("answeredBy", 1);
        line.put("received", toMicros * MICRO).put("receivedBy", 1);
        line.put("name", request.replaceFirst(" \\{.*", ""));
        calls.add(line.put("request", request).put("response", "200 OK").toString());
    }

    @Test
    void heartbeatsAreFoldedButNotTheCopyOfAWriteOrTheStaleRead(@TempDir Path folder)
            throws IOException {
        LoggedRun run = new LoggedRun(folder).withStaleRead();
        addCall(100_100, 104_900, "client", "n1", "PUT /k {7}");
        addCall(200_100, 204_900, "client", "n1", "PUT /k {8}");
        addCall(200_200, 200_300, "n1", "n2", HEARTBEAT);
        addCall(200_400, 200_500, "n1", "n3", HEARTBEAT);
        addCall(200_600, 200_700, "n1", "n3", COPY);
        addCall(300_100, 304_900, "client", "n2", "GET /k");
        Files.write(run.directory.requests(), calls);

        var rows =
                run.report("virtual", "linearizable register")
                        .requestLanes()
                        .orElseThrow()
                        .page()
                        .rows();

        assertThat(rows)
                .filteredOn(row -> row.folded())
                .extracting(row -> row.text())
                .containsExactly(HEARTBEAT, HEARTBEAT);
        assertThat(rows)
                .filteredOn(row -> !row.folded())
                .extracting(row -> row.text())
                .contains(COPY, "GET /k");
    }
}
