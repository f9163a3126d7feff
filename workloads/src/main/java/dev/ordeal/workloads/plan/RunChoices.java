package dev.ordeal.workloads.plan;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The options of a run or a search that a Java test or a command line has set. The others are null: a run takes their defaults,
/// and a search draws them.
///
/// @param faults as `--faults` takes them
/// @param rate operations in a second, of all clients together
public record RunChoices(
        @Nullable String faults,
        @Nullable FaultPace pace,
        @Nullable Integer nodes,
        @Nullable Duration time,
        @Nullable Integer clients,
        @Nullable Double rate,
        @Nullable Integer keys,
        @Nullable Duration timeout) {

    /// Returns these choices, with those of `fallback` for the options that are not set here.
    public RunChoices orElse(RunChoices fallback) {
        return new RunChoices(
                faults != null ? faults : fallback.faults,
                pace != null ? pace : fallback.pace,
                nodes != null ? nodes : fallback.nodes,
                time != null ? time : fallback.time,
                clients != null ? clients : fallback.clients,
                rate != null ? rate : fallback.rate,
                keys != null ? keys : fallback.keys,
                timeout != null ? timeout : fallback.timeout);
    }
}
