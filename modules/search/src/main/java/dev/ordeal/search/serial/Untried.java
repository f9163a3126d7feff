package dev.ordeal.search.serial;

import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.search.experiment.Account.Remark;
import dev.ordeal.search.experiment.Account.Topic;
import dev.ordeal.search.trace.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What the serial check has no experiments for, as far as its survey has come.
///
/// @param uninterrupted the requests that get no crash
/// @param unfollowedWriters the requests after which the others have not been traced
/// @param knownWrites the writes that the survey accounts for
/// @param overlappingJobs the services whose threads run jobs at the same time even in references
/// @param hasStarts whether there are operations with `at: start`
record Untried(
        List<String> uninterrupted,
        List<String> unfollowedWriters,
        Set<Step.Name> knownWrites,
        List<String> overlappingJobs,
        long independentPairs,
        boolean hasStarts) {
    private static final int MAX_NAMES = 12;

    /// The lines for the summary.
    ///
    /// @param seenWrites those of all tries so far
    List<Remark> remarks(Collection<Step.Name> seenWrites) {
        List<String> leftOut = new ArrayList<>();
        if (!unfollowedWriters.isEmpty()) {
            leftOut.add("requests on a key that was changed by " + some(unfollowedWriters));
        }
        List<String> writes =
                seenWrites.stream()
                        .filter(write -> !knownWrites.contains(write))
                        .map(write -> "\"%s\" of %s".formatted(write.event(), write.service()))
                        .toList();
        if (!writes.isEmpty()) {
            leftOut.add("races at writes that are made only sometimes: " + some(writes));
        }
        if (!overlappingJobs.isEmpty()) {
            leftOut.add(
                    "comparing the jobs of %s with one job at a time, since threads run them together"
                            .formatted(some(overlappingJobs)));
        }
        if (independentPairs > 0) {
            leftOut.add(
                    "races of %s without common data"
                            .formatted(Plural.plain(independentPairs, "pair")));
        }
        if (hasStarts) {
            leftOut.add("races of operations with  at: start");
        }
        leftOut.add("races between the starts of services");
        return Stream.concat(
                        uninterrupted.stream()
                                .map(request -> new Remark(Topic.NOT_INTERRUPTED, request)),
                        leftOut.stream().map(text -> new Remark(Topic.LEFT_OUT, text)))
                .toList();
    }

    private static String some(List<String> names) {
        return Descriptions.firstOf(names, MAX_NAMES, ", ");
    }
}
