package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reports what the output of one node, or of the clients, shows, and what could not be checked in it. For one thread at a time.
public final class FailureReports {
    /// Further reports with the same excuse are left out. Excused ones never crowd out a finding.
    private static final int MAX_REPORTS = 20;

    private record Group(@Nullable Excuse excuse, boolean isUnchecked) {}

    public final BoundedMatcher matcher;
    private final String source;
    private final List<Pattern> allowed;
    private final Consumer<NodeFailed> listener;
    private final Consumer<String> onFlood;
    private final Map<Group, Set<String>> kindsByGroup = new HashMap<>();

    /// @param outside as for [BoundedMatcher]
    public FailureReports(
            String source,
            List<Pattern> allowed,
            Executor outside,
            Consumer<NodeFailed> listener,
            Consumer<String> onFlood) {
        this.source = source;
        this.allowed = allowed;
        this.listener = listener;
        this.onFlood = onFlood;
        this.matcher = new BoundedMatcher(outside, this::unchecked);
    }

    public boolean isAllowed(String text) {
        return matcher.findsAny(allowed, text, /* inDoubt= */ true);
    }

    /// Reports the first failure of a kind.
    public void once(String kind, NodeFailed failure) {
        Set<String> kinds =
                kindsByGroup.computeIfAbsent(
                        new Group(failure.excuse(), failure.isUnchecked()),
                        first -> new HashSet<>());
        if (kinds.size() < MAX_REPORTS && kinds.add(kind)) {
            listener.accept(failure);
        }
    }

    /// No fault excuses an assertion that must always hold.
    public void broken(Assertions.Broken broken) {
        NodeFailed failure =
                NodeFailed.asserting(
                        System.nanoTime(), source, broken.sentence(), broken.details());
        once(
                broken.sentence(),
                isAllowed(broken.sentence()) ? failure.excusedBy(Excuse.ALLOWED) : failure);
    }

    public void unchecked(String why) {
        once(why, NodeFailed.unchecked(System.nanoTime(), source, why));
    }

    public void unreadable(GrowingFile file, IOException cause) {
        unchecked(file.path.getFileName() + " cannot be read: " + cause.getMessage());
    }

    public void flooded(GrowingFile file) {
        unchecked("the end of " + file.path.getFileName() + " was not read");
        onFlood.accept(
                "%s wrote too much to %s (more than %s)"
                        .formatted(source, file.path.getFileName(), GrowingFile.LIMIT));
    }
}
