package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Runs commands of the user on one machine of a cluster. Thread-safe.
public interface Shell {
    /// So much of the end of each stream is kept.
    int MOST_BYTES = 1 << 16;

    /// The variable whose value no other test command of a run has.
    String VALUE_VARIABLE = "ORDEAL_VALUE";

    /// What to run.
    ///
    /// @param environment variables beside those of the machine
    /// @param directory the working directory
    record Job(List<String> command, Map<String, String> environment, Path directory) {
        public Job {
            command = List.copyOf(command);
            environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
        }
    }

    /// How a command ended, with its standard output and standard error.
    record Exit(int code, String output, String errors) {
        /// The code of a command that was killed at its time limit.
        public static final int TIMED_OUT = -1;

        /// Returns all that the command has printed, if its exit code is 0.
        ///
        /// @throws IOException otherwise, with the exit code and the output
        public String requireSuccess() throws IOException {
            String printed = (output + "\n" + errors).strip();
            if (code != 0) {
                String end = code == TIMED_OUT ? "it did not end in time" : "exit code " + code;
                throw new IOException(end + (printed.isEmpty() ? "" : ": " + printed));
            }
            return printed;
        }
    }

    /// Runs a command without input, and waits for its end. At the limit, or if the thread is interrupted, it is killed with its children.
    ///
    /// @throws IOException if it cannot be started, or the thread was interrupted
    Exit run(Job job, Duration limit) throws IOException;

    /// Runs a test command that can stay alive for further tests. Only virtual time keeps it; elsewhere this is [#run].
    default Exit runKeptAlive(Job job, Duration limit) throws IOException {
        return run(job, limit);
    }
}
