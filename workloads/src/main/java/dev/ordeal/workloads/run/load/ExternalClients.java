package dev.ordeal.workloads.run.load;

import dev.ordeal.checker.history.History;

/// Clients that a test runs itself, and that record their own calls. The runner only watches them, from the scheduler's thread. They
/// must go on until the run has ended.
public interface ExternalClients {
    /// The number of answers so far that show a working cluster: those to changes, unless the clients only read.
    long answers();

    /// Whether they have worked for as long as the test has asked.
    boolean haveFinished();

    /// Whether they send nothing any more, for example because the test has ended. The load ends then, too.
    boolean haveStopped();

    /// Whether each kind of call that has succeeded before has succeeded again, in a call that began at or after this time of the
    /// history.
    boolean areServedSince(long nanos);

    /// The history so far: their calls, and the events of the runner.
    History history();
}
