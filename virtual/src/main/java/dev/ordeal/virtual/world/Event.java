package dev.ordeal.virtual.world;

/// Something that a watched program does, such as an fsync.
///
/// @param kind the same for all events of one sort, on every machine and in every run: `fsync wal`, `log leads in term`
/// @param line the beginning of the line, if it is one of the log; otherwise empty
public record Event(long nanos, String machine, String kind, String line) {
    /// The first words of the kinds: bytes to another watched program, bytes to anybody else, and a line of the log.
    public static final String SEND = "send";

    public static final String ANSWER = "answer";
    public static final String LOG = "log";

    public static boolean isOfDisk(String kind) {
        return !isMessage(kind) && !kind.startsWith(LOG + " ");
    }

    public static boolean isMessage(String kind) {
        return kind.startsWith(SEND + " ") || kind.startsWith(ANSWER + " ");
    }
}
