package dev.ordeal.search.experiment;

import dev.ordeal.applicationchecks.serial.Anomaly;

/// An anomaly that an experiment has shown. The files of shards and nights store these components.
///
/// @param experiment its id; empty if it is unknown
/// @param fault that of a retry, since a crash and a lost answer show different bugs; empty for a race
/// @param reason why it was dismissed, or why the last attempt could not confirm it
/// @param attempts how many runs were made to confirm it
public record Sighting(
        String experiment,
        String fault,
        Anomaly anomaly,
        Status status,
        String reason,
        int attempts) {
    /// Several sightings of one bug together have the first of their statuses in this order.
    public enum Status {
        CONFIRMED,
        UNCONFIRMED,
        DISMISSED
    }

    public static Sighting of(String experiment, String fault, Anomaly anomaly) {
        return new Sighting(experiment, fault, anomaly, Status.UNCONFIRMED, "", 0);
    }

    /// The same for the sightings that would become one finding. They differ only in the call at which the fault came.
    public String bug() {
        return anomaly.site().inWords()
                + " "
                + fault
                + (anomaly.onlyLacksEffects() ? ", only missing" : "");
    }

    public boolean awaitsConfirmation() {
        return status == Status.UNCONFIRMED;
    }

    public Sighting with(Status other, String why) {
        return new Sighting(experiment, fault, anomaly, other, why, attempts);
    }

    public Sighting afterAttempts(int count) {
        return new Sighting(experiment, fault, anomaly, status, reason, count);
    }

    /// The anomaly and what has become of it.
    public String sentence() {
        return anomaly.fullSentence()
                + switch (status) {
                    case CONFIRMED -> "";
                    case DISMISSED -> ". This sighting does not count, because " + reason;
                    case UNCONFIRMED ->
                            reason.isEmpty()
                                    ? ". Resume the search to confirm it"
                                    : ". Its confirmation failed: " + reason;
                };
    }
}
