package dev.ordeal.nemesis.outside;

/// How an outside service fails a request.
public enum OutsideFailure {
    /// The request takes effect, and the connection is closed without an answer.
    LOST("lost"),
    /// The request takes effect, and the answer is held until the fault ends.
    LATE("late"),
    /// The request is rejected without an effect.
    TOO_MANY_REQUESTS("429"),
    /// The request is rejected without an effect.
    UNAVAILABLE("503");

    /// Its name in `--faults` and in records.
    public final String word;

    OutsideFailure(String word) {
        this.word = word;
    }
}
