package dev.ordeal.virtual.kernel.host;

import dev.ordeal.virtual.kernel.abi.Errno;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The real machine has refused a call that virtual time needs.
public final class HostException extends RuntimeException {
    private static final Pattern MESSAGE =
            Pattern.compile("cannot (.+): (\\w+) returned (?:errno (\\d+)|(E\\w+))");

    public final String call;
    public final Errno errno;

    /// What it was needed for, such as `make namespaces`.
    public final String purpose;

    public HostException(String purpose, String call, Errno errno) {
        super("cannot " + purpose + ": " + call + " returned " + errno);
        this.purpose = purpose;
        this.call = call;
        this.errno = errno;
    }

    /// Reads what the launcher has said.
    static Optional<HostException> parse(String message) {
        Matcher parts = MESSAGE.matcher(message);
        if (!parts.find()) {
            return Optional.empty();
        }
        Errno errno =
                parts.group(3) == null
                        ? Errno.valueOf(parts.group(4))
                        : Errno.ofRaw(-Long.parseLong(parts.group(3)));
        return Optional.of(new HostException(parts.group(1), parts.group(2), errno));
    }
}
