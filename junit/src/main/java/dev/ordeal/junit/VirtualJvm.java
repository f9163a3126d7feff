package dev.ordeal.junit;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.virtual.agent.ChildJvm;
import dev.ordeal.virtual.agent.Debugger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Another JVM that runs tests in virtual time, one after the other. It has the class path and the properties of this one, and ends with it.
final class VirtualJvm {
    /// The one that runs the tests, and the one that runs failed ones again.
    static final VirtualJvm FIRST = new VirtualJvm(Integer.getInteger("ordeal.debug", 0));

    static final VirtualJvm SECOND = new VirtualJvm(0);

    /// At which a debugger can connect; 0: none can.
    private final int debugged;

    private @Nullable Process process;

    /// Of the process. Tests of another project may follow in the same JVM.
    private List<Path> classPath = List.of();

    private VirtualJvm(int debugged) {
        this.debugged = debugged;
    }

    /// What the user has to do before the first test goes on; empty if that is nothing.
    synchronized String waitsFor() {
        return debugged == 0 || process != null ? "" : "attach a debugger to localhost:" + debugged;
    }

    /// What another JVM needs to run a test.
    static List<Path> classPath(ExtensionContext test) {
        return Stream.concat(ChildJvm.classPath().stream(), JUnitJars.of(test).stream())
                .distinct()
                .toList();
    }

    synchronized Reply run(List<Path> wanted, Request request) {
        try {
            if (process != null && !wanted.equals(classPath)) {
                process.destroyForcibly();
                process = null;
            }
            classPath = wanted;
            Process jvm = process == null || !process.isAlive() ? start(wanted) : process;
            process = jvm;
            Writer requests = jvm.outputWriter(UTF_8);
            requests.write(JSON.writeValueAsString(request) + "\n");
            requests.flush();
            String line = jvm.inputReader(UTF_8).readLine();
            if (line == null) {
                throw new IllegalStateException(
                        "the JVM that runs repeatable tests ended, with code %s; its last output is above"
                                .formatted(jvm.waitFor()));
            }
            return JSON.readValue(line, Reply.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Process start(List<Path> classPath) throws IOException {
        List<String> options = new ArrayList<>();
        if (debugged != 0) {
            options.addAll(Debugger.options(debugged));
        }
        options.add("-Dordeal.virtual.points=nodes");
        options.addAll(TestJvm.propertyOptions());
        String main = VirtualTest.class.getName();
        return new ProcessBuilder(ChildJvm.command(options, classPath, main))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}
