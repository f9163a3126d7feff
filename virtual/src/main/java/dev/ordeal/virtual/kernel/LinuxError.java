package dev.ordeal.virtual.kernel;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;

/// The errors that calls are answered with, as negative numbers.
final class LinuxError {
    static final long NOT_PERMITTED = -1;
    static final long NO_ENTRY = -2;
    static final long INPUT_OUTPUT = -5;
    static final long NO_DEVICE = -6;
    static final long BAD_DESCRIPTOR = -9;
    static final long AGAIN = -11;
    static final long BAD_ADDRESS = -14;
    static final long EXISTS = -17;
    static final long INVALID = -22;
    static final long TOO_MANY_DESCRIPTORS = -24;
    static final long NOT_A_TERMINAL = -25;
    static final long NO_SPACE = -28;
    static final long READ_ONLY = -30;
    static final long BROKEN_PIPE = -32;
    static final long DEADLOCK = -35;
    static final long NAME_TOO_LONG = -36;
    static final long NOT_THERE =
            -38; // ENOSYS: the kernel lacks the call, and programs use an older one
    static final long BAD_CHARACTERS = -84;
    static final long NOT_A_SOCKET = -88;
    static final long NO_DESTINATION = -89;
    static final long TOO_LONG = -90;
    static final long WRONG_TYPE = -91;
    static final long NO_OPTION = -92;
    static final long NO_PROTOCOL = -93;
    static final long NOT_SUPPORTED = -95;
    static final long NO_FAMILY = -97;
    static final long ADDRESS_IN_USE = -98;
    static final long NO_ADDRESS = -99;
    static final long UNREACHABLE = -101;
    static final long RESET = -104;
    static final long CONNECTED = -106;
    static final long NOT_CONNECTED = -107;
    static final long TIMED_OUT = -110;
    static final long REFUSED = -111;
    static final long NO_ROUTE = -113;
    static final long ALREADY = -114;
    static final long IN_PROGRESS = -115;

    /// Not for programs: the kernel calls the handler of a signal, and repeats the call if the handler says so.
    static final long RESTART = -512;

    /// As above, but repeats it only where no handler was called.
    static final long RESTART_WITHOUT_HANDLER = -514;

    private LinuxError() {}

    /// What a failure of the simulated network is called.
    static long of(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case NoRouteToHostException none ->
                    message.contains("unreachable") ? UNREACHABLE : NO_ROUTE;
            case ConnectException refused -> message.contains("timed out") ? TIMED_OUT : REFUSED;
            default ->
                    message.contains("reset")
                            ? RESET
                            : message.contains("timed out")
                                    ? TIMED_OUT
                                    : message.contains("in use")
                                            ? ADDRESS_IN_USE
                                            : message.contains("assign")
                                                    ? NO_ADDRESS
                                                    : message.contains("pipe")
                                                            ? BROKEN_PIPE
                                                            : INPUT_OUTPUT;
        };
    }
}
