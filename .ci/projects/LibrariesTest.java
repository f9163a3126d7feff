import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import io.airlift.compress.v3.zstd.ZstdOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses the parts of Ordeal that call the libraries which it brings: JSON, YAML, HTTP, zstd and reports.
class LibrariesTest {
    @OrdealTest(seeds = 1, model = "counter")
    void recordsCalls(Ordeal ordeal) throws Exception {
        AtomicLong hits = new AtomicLong();
        ordeal.clients(2).operations(100).run(client -> client.oneOf(
                () -> client.increment("hits", 1, hits::incrementAndGet),
                () -> client.read("hits", hits::get)));
    }

    @OrdealTest(seeds = 1)
    void testsADescribedSystem(Ordeal ordeal) {
        ordeal.system(Path.of("store/ordeal.yaml"))
                .workload("register")
                .cluster("virtual")
                .faults("none")
                .time(Duration.ofSeconds(3))
                .run();
    }

    @Test
    void readsACompressedHistory(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("history.jsonl.zst");
        try (OutputStream out = new ZstdOutputStream(Files.newOutputStream(file))) {
            out.write("""
                    {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1, "time": 1}
                    {"process": 0, "type": "ok", "f": "write", "key": "x", "value": 1, "time": 2}
                    """.getBytes());
        }

        assertEquals(1, Histories.read(file).size());
    }
}
