package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Errno.ENOTTY;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCFLSH;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCGETS;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCGETS2;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSBRK;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSETS;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSETS2;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSETSF;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSETSF2;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSETSW;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCSETSW2;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TCXONC;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCGPGRP;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCGWINSZ;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCNOTTY;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCSCTTY;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCSPGRP;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCSWINSZ;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// The terminal of a container with `tty: true`. Nobody types on it, so its settings are only stored.
public final class Terminal extends FileDescription {
    /// The `struct termios2` of a new pseudoterminal: four sets of flags, the line discipline, the control characters and two speeds.
    private static final String DEFAULT_SETTINGS =
            "0005000005000000bf0000003b8a0000"
                    + "00"
                    + "031c7f150400010011131a00120f1716000000"
                    + "0096000000960000";

    /// A `struct termios` lacks the speeds.
    private static final int TERMIOS_BYTES = 36;

    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]|\r$");

    private final Stdin input;
    private final Console output;
    private final byte[] settings = HexFormat.of().parseHex(DEFAULT_SETTINGS);
    private byte[] windowSize = new byte[8];

    /// 0 until a program sets it.
    private int foregroundGroup;

    public Terminal(Stdin input, Console output) {
        this.input = input;
        this.output = output;
    }

    /// A line without colours and cursor movements, which would hide it from the patterns for logs.
    public static String plainText(String line) {
        return CONTROLS.matcher(line).replaceAll("");
    }

    /// Answers the requests of ioctl_tty(2).
    ///
    /// @param pgid the process group of the caller
    public Result ioctl(Memory memory, int pgid, int request, long argp) {
        switch (request) {
            case TCGETS -> memory.put(argp, settings, 0, TERMIOS_BYTES);
            case TCGETS2 -> memory.put(argp, settings);
            case TCSETS, TCSETSW, TCSETSF -> store(memory.bytes(argp, TERMIOS_BYTES));
            case TCSETS2, TCSETSW2, TCSETSF2 -> store(memory.bytes(argp, settings.length));
            case TIOCGWINSZ -> memory.put(argp, windowSize);
            case TIOCSWINSZ -> windowSize = memory.bytes(argp, windowSize.length);
            case TIOCGPGRP -> memory.putInt(argp, foregroundGroup == 0 ? pgid : foregroundGroup);
            case TIOCSPGRP -> foregroundGroup = memory.i32(argp);
            case TCSBRK, TCXONC, TCFLSH, TIOCSCTTY, TIOCNOTTY -> {}
            default -> {
                return ENOTTY;
            }
        }
        return OK;
    }

    private void store(byte[] termios) {
        System.arraycopy(termios, 0, settings, 0, termios.length);
    }

    /// A pipe has no path. Otherwise libuv would find it with `ttyname`, and write there.
    @Override
    public int lookalike() {
        return input.lookalike();
    }

    @Override
    public int ready() {
        return output.ready();
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        return input.read(memory, to);
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return output.write(memory, from);
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        return output.writeBytes(bytes);
    }

    @Override
    public void close() {
        input.close();
    }
}
