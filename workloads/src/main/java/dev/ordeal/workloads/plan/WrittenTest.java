package dev.ordeal.workloads.plan;

import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The facet of a [JavaTest] with the options that its method has set. The command line takes them for all options that the user
/// has not typed, and so runs the test as it is written.
public interface WrittenTest {
    /// Returns the test with this name; empty if the name is that of another kind of system.
    static Optional<WrittenTest> named(String system) {
        return JavaTest.named(system).map(WrittenTest.class::cast);
    }

    /// Returns the name of the system for a run with this seed. It has the seed only if the test's method asks for that.
    String nameForSeed(long seed);

    Workload chosenWorkload();

    /// Where a run starts its nodes.
    ClusterKind chosenCluster();

    /// Adds the test's options for a single run to those that the user has typed.
    ///
    /// @throws IllegalArgumentException if the parts of the test do not fit together
    RunChoices completeForRun(RunChoices typed);

    /// The same for a search, which draws the options that neither has set.
    RunChoices completeForSearch(RunChoices typed);

    /// Whether a long run must keep its first keys, instead of replacing them by fresh ones.
    boolean hasFixedKeys();

    /// The failures that nodes may have, as `--allow` takes them.
    List<String> allowedFailures();

    /// The time for shrinking a violation; empty if the test leaves that open.
    Optional<Duration> shrinking();

    /// Computes a checksum of the test's class file, options and description. The plans of a search fit only a test with the same one.
    String computeChecksum();
}
