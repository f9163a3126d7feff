package dev.ordeal.systems.mariadb;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Operation.Step;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.systems.RunningSystem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class GaleraIT {
    @Test
    @Timeout(180)
    void whatOneNodeCommitsTheOthersHave(@TempDir Path folder) throws Exception {
        Step append = new Step(Operation.APPEND, "a", "1");
        Step read = new Step(Step.READ, "a", null);
        try (RunningSystem galera =
                new RunningSystem(new Galera(), 3, folder, ProcessCluster::create)) {
            galera.done("n1", Operation.txn(List.of(append)));
            for (String node : List.of("n2", "n3")) {
                // Each gets it a moment later.
                galera.becomes(
                        node, Operation.txn(List.of(read)), List.of(read.form(List.of("1"))));
            }
        }
    }
}
