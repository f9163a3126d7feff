package dev.ordeal.systems.etcd.complete;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// What operators of etcd do now and then.
record EtcdChores(JsonApi etcd, Duration timeout) {
    /// `purge` deletes a key that no workload uses, and compacts to get its room back.
    static final List<String> NAMES = List.of("compact", "purge", "defragment");

    private static final Map<String, String> SCRATCH =
            Map.of("key", JsonApi.base64("ordeal-scratch"));

    void carryOut(String chore) throws IOException {
        switch (chore) {
            case "compact" -> compactUpTo(etcd.post("/v3/kv/range", SCRATCH, timeout));
            case "purge" -> {
                var _ = etcd.post("/v3/kv/put", SCRATCH, timeout);
                compactUpTo(etcd.post("/v3/kv/deleterange", SCRATCH, timeout));
            }
            case "defragment" -> {
                var _ = etcd.post("/v3/maintenance/defragment", Map.of(), timeout);
            }
            default -> throw new IOException("etcd has no chore " + chore);
        }
    }

    private void compactUpTo(JsonNode answer) throws IOException {
        var _ =
                etcd.post(
                        "/v3/kv/compaction",
                        Map.of("revision", JsonApi.number(answer, "/header/revision")),
                        timeout);
    }
}
