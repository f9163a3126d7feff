package dev.ordeal.cli;

import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/// Notices threads that end because Ordeal has run out of memory. Such a thread may have been the one to see a violation, so the
/// command must not succeed.
final class LostThreads implements Thread.UncaughtExceptionHandler {
    private volatile @Nullable Throwable lackOfMemory;

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
        // The first test allocates nothing.
        if (thrown instanceof OutOfMemoryError || EnvironmentFailures.isOutOfMemory(thrown)) {
            lackOfMemory = thrown;
        } else {
            System.err.printf("Exception in thread \"%s\" ", thread.getName());
            thrown.printStackTrace();
        }
    }

    /// Returns the exit code of the process. If a command has succeeded without one of its threads, this prints that it is undecided.
    int review(int exitCode, PrintWriter err) {
        Throwable failure = lackOfMemory;
        if (exitCode != 0 || failure == null) {
            return exitCode;
        }
        JudgedRun undecided = JudgedRun.ofShortage(failure);
        undecided.print(err, /* json= */ false);
        return undecided.exitCode();
    }
}
