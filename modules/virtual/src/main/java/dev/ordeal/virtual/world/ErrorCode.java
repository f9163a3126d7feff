package dev.ordeal.virtual.world;

/// Why the simulated network or disk fails, under the name of Linux's errno.
public enum ErrorCode {
    EIO("Input/output error"),
    ENOSPC("No space left on device"),
    EPIPE("Broken pipe"),
    EMSGSIZE("Message too long"),
    EADDRINUSE("Address already in use"),
    EADDRNOTAVAIL("Cannot assign requested address"),
    ENETUNREACH("Network is unreachable"),
    ECONNRESET("Connection reset"),
    ETIMEDOUT("Connection timed out"),
    ECONNREFUSED("Connection refused"),
    EHOSTUNREACH("No route to host");

    /// As the JDK's exceptions say it.
    final String message;

    ErrorCode(String message) {
        this.message = message;
    }
}
