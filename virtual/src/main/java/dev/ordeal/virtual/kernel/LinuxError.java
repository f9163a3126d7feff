package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.EADDRINUSE;
import static dev.ordeal.virtual.kernel.abi.Errno.EADDRNOTAVAIL;
import static dev.ordeal.virtual.kernel.abi.Errno.ECONNREFUSED;
import static dev.ordeal.virtual.kernel.abi.Errno.ECONNRESET;
import static dev.ordeal.virtual.kernel.abi.Errno.EHOSTUNREACH;
import static dev.ordeal.virtual.kernel.abi.Errno.EIO;
import static dev.ordeal.virtual.kernel.abi.Errno.ENETUNREACH;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Errno.ETIMEDOUT;

import dev.ordeal.virtual.kernel.abi.Errno;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;

/// The errors that calls are answered with, as negative numbers.
final class LinuxError {

    private LinuxError() {}

    /// What a failure of the simulated network is called.
    static Errno of(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case NoRouteToHostException none ->
                    message.contains("unreachable") ? ENETUNREACH : EHOSTUNREACH;
            case ConnectException refused ->
                    message.contains("timed out") ? ETIMEDOUT : ECONNREFUSED;
            default ->
                    message.contains("reset")
                            ? ECONNRESET
                            : message.contains("timed out")
                                    ? ETIMEDOUT
                                    : message.contains("in use")
                                            ? EADDRINUSE
                                            : message.contains("assign")
                                                    ? EADDRNOTAVAIL
                                                    : message.contains("pipe") ? EPIPE : EIO;
        };
    }
}
