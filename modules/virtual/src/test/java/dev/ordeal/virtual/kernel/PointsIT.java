package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.agent.points.JvmEquipment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Threads of a real JVM meet between two system calls.
@Timeout(120)
final class PointsIT {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    /// With the classes of the agent itself, as our own service has them.
    private static final String CLASS_PATH =
            Path.of("target/test-classes").toAbsolutePath()
                    + ":"
                    + Path.of("target/classes").toAbsolutePath();

    private static final String START = "\"$0\" \"$@\"";

    @TempDir private Path folder;

    private boolean compilesInForeground;

    /// Two threads count, once with a lock and once without.
    static final class Counting {
        static final int EACH = 1_000;

        private static int locked;
        private static int unlocked;

        private Counting() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread other = new Thread(Counting::count);
            other.start();
            count();
            other.join();
            System.out.println(locked);
            System.out.println(unlocked);
        }

        private static void count() {
            for (int i = 0; i < EACH; i++) {
                synchronized (Counting.class) {
                    locked++;
                }
                unlocked++;
                LockSupport.parkNanos(500_000);
            }
        }
    }

    /// A thread waits in a loop for another one, which sleeps.
    static final class Spinning {
        private static volatile boolean goesOn;

        private Spinning() {}

        public static void main(String[] arguments) {
            Runnable later =
                    () -> {
                        LockSupport.parkNanos(20_000_000);
                        goesOn = true;
                    };
            new Thread(later).start();
            long rounds = 0;
            while (!goesOn) {
                rounds++;
            }
            System.out.println(rounds);
        }
    }

    /// Runs a script in which `$0` is `java` and `$@` is the program.
    private List<String> run(Class<?> program, String name, String script)
            throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder.resolve(name), 1);
        machines.equipment = new JvmEquipment(1, List.of(), compilesInForeground);
        List<String> command =
                List.of(
                        "sh",
                        "-c",
                        script,
                        JAVA.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        CLASS_PATH,
                        program.getName());
        machines.run(machines.start("one", command));
        return machines.printed;
    }

    @Test
    void anUpdateIsLostOnlyWithoutALockAndAlikeInEachRun() throws Exception {
        List<String> counts = run(Counting.class, "first", START);

        assertThat(counts).hasSize(2);
        assertThat(Integer.parseInt(counts.get(0))).isEqualTo(2 * Counting.EACH);
        assertThat(Integer.parseInt(counts.get(1))).isLessThan(2 * Counting.EACH);
        assertThat(run(Counting.class, "again", START)).isEqualTo(counts);
    }

    @Test
    void aLoopWithoutACallLetsOthersGoOnAlikeInEachRun() throws Exception {
        List<String> rounds = run(Spinning.class, "first", START);

        assertThat(rounds).singleElement().asString().containsOnlyDigits();
        assertThat(run(Spinning.class, "again", START)).isEqualTo(rounds);
    }

    @Test
    void compilingInTheForegroundKeepsThePointsAndRepeats() throws Exception {
        compilesInForeground = true;
        String script = "\"$0\" -XX:+PrintCommandLineFlags \"$@\"";

        List<String> printed = run(Counting.class, "first", script);

        assertThat(printed.get(0))
                .contains("-XX:-BackgroundCompilation", "-XX:CompileThresholdScaling=10");
        assertThat(Integer.parseInt(printed.get(2))).isLessThan(2 * Counting.EACH);
        assertThat(run(Counting.class, "again", script)).isEqualTo(printed);
    }

    @Test
    void aJvmThatCannotLoadAgentsRunsWithout() throws Exception {
        String script = "echo --limit-modules java.base > options; \"$0\" @options \"$@\"";

        assertThat(run(Counting.class, "limited", script)).containsExactly("2000", "2000");
    }

    @Test
    void aProgramGetsItsOptionsOnceAndBeforeItsArguments() throws Exception {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.equipment = new JvmEquipment(1, List.of("-Da=ä", "-Db=2"), false);
        // No JVM, so it has nothing for agents.
        Path java = Files.createDirectories(machines.own("one").resolve("bin")).resolve("java");
        Files.copy(Path.of("/bin/echo"), java, StandardCopyOption.COPY_ATTRIBUTES);
        String script = "bin/java; bin/java one -Db=2; /bin/echo other";

        machines.run(machines.start("one", List.of("sh", "-c", script)));

        assertThat(machines.printed).containsExactly("-Da=ä -Db=2", "-Da=ä one -Db=2", "other");
    }
}
