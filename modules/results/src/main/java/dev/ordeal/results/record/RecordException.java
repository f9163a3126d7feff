package dev.ordeal.results.record;

/// Reports a record that cannot be written or read. The message is one line for the user, and says what to do.
public final class RecordException extends RuntimeException {
    public RecordException(String message) {
        super(message);
    }

    public RecordException(String message, Throwable cause) {
        super(message, cause);
    }
}
