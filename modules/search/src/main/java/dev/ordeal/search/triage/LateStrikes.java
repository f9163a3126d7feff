package dev.ordeal.search.triage;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.LateMessage;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Variants of a plan in which fewer messages are late.
record LateStrikes(Scenario plan) {
    /// A message may be sent this much later than in the run that listed it, and still get its whole delay.
    private static final long SLACK_NANOS = 200_000_000;

    /// A listed message, and the id of its strike.
    record Listed(int strike, LateMessage message) {}

    /// The plan whose strikes list the messages that they have hit, in place of a share. Its run is the same.
    ///
    /// @param hits of the plan's run, by the seed of their injection
    Scenario listing(Map<Long, List<LateMessage>> hits) {
        return changing(strike ->
                onlyInjection(courseOf(strike)).orElse(null) instanceof Injection.Late late
                                && hits.containsKey(late.seed())
                        ? with(strike, hits.get(late.seed()))
                        : Optional.of(strike));
    }

    /// Late messages need no leader, so the plan alone decides what such a strike chooses.
    private @Nullable Course courseOf(Strike strike) {
        return strike.course() == null && strike.fault().needs().contains(Control.DELAY_MESSAGES)
                ? strike.drawCourse(plan.spec().services().nodes(), Optional.empty()).orElse(null)
                : strike.course();
    }

    List<Listed> messages() {
        return plan.strikes().stream()
                .flatMap(strike ->
                        listedIn(strike).stream().map(message -> new Listed(strike.id(), message)))
                .toList();
    }

    /// The plan with only these of its [#messages]. A strike that has none left is left out.
    Scenario keeping(List<Listed> kept) {
        Set<Listed> wanted = new HashSet<>(kept);
        return changing(strike ->
                listedIn(strike).isEmpty()
                        ? Optional.of(strike)
                        : with(
                                strike,
                                listedIn(strike).stream()
                                        .filter(message ->
                                                wanted.contains(new Listed(strike.id(), message)))
                                        .toList()));
    }

    /// The plan whose strikes last only from their first listed message to the arrival of their last one.
    Scenario tightened() {
        return changing(strike ->
                listedIn(strike).isEmpty() || strike.trigger() != null
                        ? Optional.of(strike)
                        : tightened(strike));
    }

    private static Optional<Strike> tightened(Strike strike) {
        long firstNanos = Long.MAX_VALUE;
        long lastNanos = 0;
        for (LateMessage message : listedIn(strike)) {
            firstNanos = Math.min(firstNanos, message.afterNanos());
            lastNanos = Math.max(lastNanos, message.afterNanos() + message.delayNanos());
        }
        long endNanos = Math.min(strike.durationNanos(), lastNanos + SLACK_NANOS);
        if (firstNanos >= endNanos) {
            return Optional.empty();
        }
        List<LateMessage> moved = new ArrayList<>();
        for (LateMessage message : listedIn(strike)) {
            moved.add(
                    new LateMessage(
                            message.link(),
                            message.messageKind(),
                            message.afterNanos() - firstNanos,
                            message.delayNanos()));
        }
        return with(
                strike.beginningAt(strike.atNanos() + firstNanos).lasting(endNanos - firstNanos),
                moved);
    }

    private Scenario changing(Function<Strike, Optional<Strike>> change) {
        List<Strike> changed =
                plan.strikes().stream().map(change).flatMap(Optional::stream).toList();
        return changed.equals(plan.strikes()) ? plan : plan.withStrikes(changed);
    }

    private static Optional<Strike> with(Strike strike, List<LateMessage> messages) {
        return messages.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        strike.resolved(
                                strike.atNanos(), Course.of(new Injection.LateMessages(messages))));
    }

    private static List<LateMessage> listedIn(Strike strike) {
        return onlyInjection(strike.course()).orElse(null)
                        instanceof Injection.LateMessages(var messages)
                ? messages
                : List.of();
    }

    /// Empty unless the course has a single one.
    private static Optional<Injection> onlyInjection(@Nullable Course course) {
        return Optional.ofNullable(course)
                .map(Course::steps)
                .filter(steps -> steps.size() == 1 && steps.getFirst().spansStrike())
                .map(steps -> steps.getFirst().injection());
    }
}
