package dev.ordeal.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Secrets;
import java.io.Console;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/// Standard output or standard error. It masks known secrets, and makes control characters visible, so that no name or value reaches the terminal as a command.
/// It writes UTF-8 in every locale. In ASCII, `?` would replace parts of users' keys, and both ✓ and –.
public final class Output extends PrintWriter {
    /// The width of a line without a terminal, or if the terminal does not report one.
    public static final int WIDTH = 120;

    public Output(PrintStream stream) {
        super(new OutputStreamWriter(stream, UTF_8), true);
    }

    /// Whether standard output is a terminal.
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it can be null again.
    public static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    public static int width() {
        if (!isTerminal()) {
            return WIDTH;
        }
        try (Terminal terminal = TerminalBuilder.builder().dumb(true).build()) {
            int columns = terminal.getSize().getColumns();
            return columns > 0 ? columns : WIDTH;
        } catch (IOException e) {
            return WIDTH;
        }
    }

    /// Whether standard error is a terminal. The launcher sets this property, because Java cannot detect it.
    public static boolean isErrorTerminal() {
        return Boolean.getBoolean("ordeal.stderr.terminal");
    }

    /// Moves the cursor to the start of the line and erases the line.
    public static void eraseLine(PrintWriter out) {
        if (out instanceof Output output) {
            output.writeAsIs("\r\u001b[K");
        } else {
            out.write("\r\u001b[K");
        }
    }

    private void writeAsIs(String text) {
        super.write(text, 0, text.length());
    }

    @Override
    public void write(int c) {
        write(Character.toString((char) c));
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(String text, int offset, int length) {
        String part = text.substring(offset, offset + length);
        writeAsIs(
                part.equals(System.lineSeparator())
                        ? part
                        : Printable.text(Secrets.KNOWN.withoutKnownValues(part)));
    }
}
