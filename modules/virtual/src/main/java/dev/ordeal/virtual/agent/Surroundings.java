package dev.ordeal.virtual.agent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a simulated process gets from whoever starts it: its environment, system properties and standard streams. Set them before the
/// process starts.
public final class Surroundings {
    private @Nullable Map<String, String> environment;
    private Map<String, String> options = Map.of();
    private InputStream in = InputStream.nullInputStream();
    private Consumer<String> out = line -> {};
    private Consumer<String> err = line -> {};
    private final ByteArrayOutputStream unfinishedOut = new ByteArrayOutputStream();
    private final ByteArrayOutputStream unfinishedErr = new ByteArrayOutputStream();

    Surroundings() {}

    /// The variables of the environment. Default: those of the JVM.
    public void environment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
    }

    Map<String, String> environment() {
        return environment == null ? System.getenv() : environment;
    }

    /// The system properties that differ from those of the JVM.
    public void properties(Map<String, String> different) {
        options = Map.copyOf(different);
    }

    Properties properties(Properties ofJvm) {
        Properties own = (Properties) ofJvm.clone();
        own.putAll(options);
        return own;
    }

    /// The standard input. Default: it is empty.
    public void input(InputStream stream) {
        in = stream;
    }

    /// Readers of the lines that the process prints.
    public void output(Consumer<String> readerOfOut, Consumer<String> readerOfErr) {
        out = readerOfOut;
        err = readerOfErr;
    }

    /// The standard input of whichever process reads.
    static final class Input extends InputStream {
        private final InputStream outside;

        Input(InputStream outside) {
            this.outside = outside;
        }

        private InputStream own() {
            Simulation simulation = Simulation.inside();
            return simulation == null ? outside : simulation.node().surroundings.in;
        }

        @Override
        public int read() throws IOException {
            return own().read();
        }

        @Override
        public int read(byte[] bytes, int from, int count) throws IOException {
            return own().read(bytes, from, count);
        }

        @Override
        public int available() throws IOException {
            return own().available();
        }
    }

    /// The standard output of whichever process prints. Its lines go to the simulation. Classes of the JDK keep the stream for the next run.
    static final class Output extends OutputStream {
        /// A longer line is split, so that output without line breaks cannot fill the memory.
        private static final int MAX_LINE_BYTES = 32 << 20;

        private final PrintStream outside;
        private final boolean error;

        /// @param error whether it is the standard error
        Output(PrintStream outside, boolean error) {
            this.outside = outside;
            this.error = error;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int count) {
            Simulation simulation = Simulation.inside();
            if (simulation == null) {
                outside.write(bytes, from, count);
                return;
            }
            Surroundings own = simulation.node().surroundings;
            ByteArrayOutputStream line = error ? own.unfinishedErr : own.unfinishedOut;
            for (int at = from; at < from + count; at++) {
                if (bytes[at] != '\n') {
                    line.write(bytes[at]);
                }
                if (bytes[at] == '\n' || line.size() == MAX_LINE_BYTES) {
                    String text = line.toString(StandardCharsets.UTF_8);
                    line.reset();
                    (error ? own.err : own.out).accept(text);
                    simulation.prints(text);
                }
            }
        }
    }
}
