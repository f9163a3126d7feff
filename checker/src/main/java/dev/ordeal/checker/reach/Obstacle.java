package dev.ordeal.checker.reach;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;

/// What has kept a strike, or the whole load, from testing the system.
///
/// @param advice the one thing that the user can change; empty if there is none
public record Obstacle(Cause cause, @JsonIgnore String problem, @JsonIgnore String advice) {
    /// The advice for a system that needs more time to recover.
    public static final String SLOWER_PACE =
            "leave more time between faults, as with --pace 2s,30s";

    /// In the order in which a strike has to pass them.
    public enum Cause {
        /// No strike was injected, or the system did not feel it. Another strike may do.
        NOT_FELT,

        /// The clients got too few answers. The system may only need more time to recover.
        NOT_OBSERVED,

        /// The clients get hardly any answers from a healthy cluster. A longer run is unlikely to help.
        UNRESPONSIVE
    }

    static Obstacle notFelt(String problem) {
        return new Obstacle(Cause.NOT_FELT, problem, "");
    }

    @JsonProperty
    public String sentence() {
        return advice.isEmpty() ? problem : problem + ": " + advice;
    }
}
