package dev.ordeal.cli.doctor;

/// Something that runs may need, and its state on this machine.
record Requirement(String what, State state, String found, String remedy, String neededFor) {
    enum State {
        MET,
        /// Ordeal downloads it when a run first needs it.
        NOT_DOWNLOADED,
        /// Only some runs need it.
        MISSING,
        /// No run is possible without it.
        BLOCKING
    }
}
