package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The fact that the machine had too few CPUs for a run in real time.
///
/// @param waitingPercent of the time in which the runner had work to do, the part in which it waited for a CPU
/// @param rate the operations per second that fit the share of the CPUs which the run got
/// @param hasChosenRate whether the run has fitted its rate to the CPUs by itself, so that its load is not what took them
public record Overload(long waitingPercent, long rate, boolean hasChosenRate) {
    /// The words with which every sentence about an overload begins.
    public static final String PHRASE = "the machine was overloaded";

    public Overload(long waitingPercent, long rate) {
        this(waitingPercent, rate, false);
    }

    public Overload despiteChosenRate() {
        return new Overload(waitingPercent, rate, true);
    }

    public NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.OVERLOADED.at(
                timeNanos,
                new TreeMap<>(
                        Map.of(
                                "waitingPercent",
                                waitingPercent,
                                "rate",
                                rate,
                                "hasChosenRate",
                                hasChosenRate)));
    }

    public static Optional<Overload> in(History history) {
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.Own own
                    && own.kind() == OwnEvent.OVERLOADED
                    && own.value().get("waitingPercent") instanceof Number waiting
                    && own.value().get("rate") instanceof Number lowerRate) {
                return Optional.of(
                        new Overload(
                                waiting.longValue(),
                                lowerRate.longValue(),
                                Boolean.TRUE.equals(own.value().get("hasChosenRate"))));
            }
        }
        return Optional.empty();
    }

    /// What to change, as the end of an undecided verdict.
    public String advice() {
        return hasChosenRate
                ? PHRASE + ", so run it when that is less busy"
                : PHRASE + ", so try --rate " + rate;
    }

    public String sentence() {
        return String.format(
                Locale.ROOT,
                "%s, and Ordeal spent %d %% of its working time waiting for a CPU%s",
                PHRASE,
                waitingPercent,
                hasChosenRate
                        ? ", although it had lowered its rate"
                        : ": to lighten the load, use --rate " + rate);
    }
}
