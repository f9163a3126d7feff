package dev.ordeal.node.raft;

import dev.ordeal.lab.bug.Bugs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Runs scripts for a Raft core with a planted bug. Each file is named after its bug and ends with the property that the bug
/// violates.
class BugScriptTest {
    @TestFactory
    Stream<DynamicTest> scripts() throws IOException {
        return ScriptFiles.tests(
                Path.of("src/test/resources/raft/bug-scripts"),
                id -> Bugs.find(id).orElseThrow().planted());
    }
}
