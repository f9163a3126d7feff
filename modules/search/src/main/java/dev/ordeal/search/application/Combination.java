package dev.ordeal.search.application;

import dev.ordeal.nemesis.fault.Fault;

/// A cell of the [Grid].
///
/// @param fault what strikes for this column at this site
public record Combination(Site site, GridFault column, Fault fault) {
    /// Whether the fault lasts as long as a burst of operations.
    boolean spansBurst() {
        return site.event().equals(Site.UNDER_LOAD) && column != GridFault.OUTSIDE_LATE;
    }

    /// Whether its duration comes from the [TimeScale].
    boolean hasDrawnDuration() {
        return !spansBurst() && column != GridFault.FORGOTTEN_CONNECTIONS;
    }
}
