package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells the failures of the environment from mistakes in the user's files, and from our own bugs.
///
/// It has to read messages: Java has no other access to `errno`, and the engine, a build and the JVM of a simulation report only text.
public final class EnvironmentFailures {
    /// `ENOSPC`, which a lack of inodes gives too, `EDQUOT`, and the incident of a full disk.
    private static final Pattern FULL_DISK =
            Pattern.compile(
                    "(?i)no space left on device|disk quota exceeded|the disk of .* is full");

    /// What else may be over a little later: a machine without processes, files or memory, and an engine or registry in trouble.
    private static final Pattern TEMPORARY =
            Pattern.compile(
                    "(?i)too many open files in system|cannot allocate memory|fork.*resource temporarily unavailable"
                            + "|no Docker engine answers|cannot connect to the Docker daemon|connection to the Docker engine was lost"
                            + "|the Docker engine (cannot (create|start)|did not|failed to|has restarted)|address pools"
                            + "|error response from daemon.*(deadline exceeded|timeout|timed out|unavailable|input/output error)"
                            + "|toomanyrequests|TLS handshake timeout");

    private EnvironmentFailures() {}

    /// Whether the same work may succeed later, without a change by the user.
    public static boolean isTemporary(Throwable failure) {
        return listCauses(failure).stream()
                        .anyMatch(ClusterException.EnvironmentFailed.class::isInstance)
                || listOwnMessages(failure).anyMatch(EnvironmentFailures::isTemporary);
    }

    /// The same for a failure of which only the sentence is left, such as that of a try.
    public static boolean isTemporary(String sentence) {
        return FULL_DISK.matcher(sentence).find() || TEMPORARY.matcher(sentence).find();
    }

    /// Whether Ordeal itself has run out of disk space, inodes or memory. What it was testing is then undecided.
    public static boolean isShortage(Throwable failure) {
        return isOutOfMemory(failure) || listOwnMessages(failure).anyMatch(FULL_DISK.asPredicate());
    }

    public static boolean isOutOfMemory(Throwable failure) {
        return listCauses(failure).stream().anyMatch(OutOfMemoryError.class::isInstance);
    }

    /// Describes a [shortage][#isShortage] in one line.
    public static String describeShortage(Throwable failure) {
        return Failure.inOneLine(
                listCauses(failure).stream()
                        .filter(OutOfMemoryError.class::isInstance)
                        .findFirst()
                        .orElse(failure));
    }

    /// Lists the messages of a failure and its causes. A tested program that has failed may have printed anything, so it gives none.
    private static Stream<String> listOwnMessages(Throwable failure) {
        List<Throwable> causes = listCauses(failure);
        return causes.stream().anyMatch(ClusterException.ProgramFailed.class::isInstance)
                ? Stream.empty()
                : causes.stream().map(Throwable::getMessage).filter(Objects::nonNull);
    }

    private static List<Throwable> listCauses(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    }
}
