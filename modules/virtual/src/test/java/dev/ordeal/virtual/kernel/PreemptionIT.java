package dev.ordeal.virtual.kernel;

import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.places.PlaceName;
import dev.ordeal.virtual.world.Breakpoint;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each program `gap` loses an update only if a thread is preempted where it has released its lock too early.
final class PreemptionIT {
    private static final long HOLD_NANOS = 60_000_000;

    @TempDir Path folder;

    /// @param places also the reasons why there are none
    private record Run(List<String> printed, long trace, List<String> places, List<String> holds) {}

    @BeforeAll
    static void assumeSupportedProcessor() {
        assumeTrue(Architecture.CURRENT == Architecture.X86_64);
    }

    @Tag("landing")
    @Test
    void aThreadIsPreemptedInAStrippedProgramAndAgainAfterItsCodeHasMoved() throws Exception {
        Path program = build("cc -O2 -pie -fPIE -s -pthread -o $0 src/test/c/gap.c");
        Run survey = run(program, PlaceName.ANY, Integer.MAX_VALUE);
        String gap =
                survey.places.stream()
                        .filter(place -> place.endsWith(": call pthread_mutex_lock #2"))
                        .findFirst()
                        .orElseThrow();
        Run preempted = run(program, gap, 3);

        assertThat(survey.printed).containsExactly("complete, the child ended with 0");
        assertThat(survey.trace).isEqualTo(run(program, "fsync nothing", 1).trace);
        assertThat(preempted.printed).containsExactly("lost, the child ended with 0");
        assertThat(run(program, gap, 3)).isEqualTo(preempted);
        assertThat(run(program, gap.replace("lock #2", "unlock #1"), 3).printed)
                .isEqualTo(survey.printed);

        Path moved =
                build("cc -O2 -pie -fPIE -s -pthread -Wl,-Ttext=0x9000 -o $0 src/test/c/gap.c");
        assertThat(run(moved, gap, 3).printed).isEqualTo(preempted.printed);
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    cc -O2 -g -static -pthread -o $0 src/test/c/gap.c | add: call pthread_mutex_lock #2 | in add at gap.c:18; meanwhile one other thread ran
                    cc -O0 -gdwarf-4 -pthread -o $0 src/test/c/gap.c | add: after call pthread_mutex_unlock #1 | in add at gap.c:18;
                    c++ -O2 -g -pthread -o $0 src/test/c/gap.cpp | Counter::add: call pthread_mutex_lock #2 | in Counter::add at gap.cpp:14;
                    rustc -O -g -o $0 src/test/rust/gap.rs | gap::add: atomic #3 | in gap::add at gap.rs:
                    go build -ldflags=-s -o $0 src/test/go/gap.go | main.add: atomic #3 | in main.add at gap.go:18; meanwhile other goroutines ran
                    go build -buildmode=pie -o $0 src/test/go/gap.go | main.add: atomic #3 | in main.add at gap.go:18; meanwhile other goroutines ran
                    """)
    void aPreemptionLosesAnUpdateRepeatsAndNamesItsLine(String command, String place, String hold)
            throws Exception {
        Path program = build(command);
        Run survey = run(program, PlaceName.ANY, Integer.MAX_VALUE);
        Run preempted = run(program, "place " + place, 3);

        assertThat(survey.printed).singleElement().asString().startsWith("complete");
        assertThat(survey.trace).isEqualTo(run(program, "fsync nothing", 1).trace);
        assertThat(survey.places).contains("place " + place);
        assertThat(preempted.printed).singleElement().asString().startsWith("lost");
        assertThat(preempted.holds).singleElement().asString().startsWith(hold);
        assertThat(run(program, "place " + place, 3)).isEqualTo(preempted);
    }

    @Tag("nightly")
    @Test
    void anInterpreterHasNoPlacesAndThatIsTheReason() throws Exception {
        assumePrograms("/usr/bin/python3");
        Path script = folder.resolve("threads");
        Files.writeString(
                script,
                """
                #!/usr/bin/python3
                import threading, time
                threading.Thread(target=time.sleep, args=[1]).start()
                print('done')
                """);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Run survey = run(script, PlaceName.ANY, Integer.MAX_VALUE);

        assertThat(survey.printed).containsExactly("done");
        assertThat(survey.places)
                .noneMatch(Event::isPlace)
                .anyMatch(reason -> reason.matches("python3.* is an interpreter"));
    }

    @Tag("nightly")
    @Test
    void aProgramWithOneThreadHasNoPlacesAndThatIsTheReason() throws Exception {
        assertThat(run(Path.of("/bin/pwd"), PlaceName.ANY, Integer.MAX_VALUE).places)
                .containsExactly("pwd has only one thread");
    }

    /// Runs a compiler's command line, in which `$0` is the program.
    private Path build(String command) throws IOException, InterruptedException {
        assumePrograms(command.split(" ", 2)[0]);
        Path program = Files.createTempDirectory(folder, "build").resolve("gap");
        ProcessBuilder compiler = new ProcessBuilder("sh", "-c", command, program.toString());
        compiler.environment().put("CGO_ENABLED", "0");
        compiler.environment().put("GOCACHE", Path.of("target/go").toAbsolutePath().toString());
        assertThat(compiler.inheritIO().start().waitFor()).isZero();
        return program;
    }

    /// Runs a program, and preempts the thread that has an event for the nth time.
    private Run run(Path file, String event, int nth) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        World world = machines.world;
        List<String> holds = new ArrayList<>();
        world.events.arm(
                new Breakpoint(
                        event,
                        any -> true,
                        nth,
                        0,
                        false,
                        call -> {
                            call.preempt(true);
                            var _ = world.after(0, call::release);
                            var _ =
                                    world.after(
                                            HOLD_NANOS,
                                            () -> {
                                                holds.add(call.describePlace());
                                                call.preempt(false);
                                            });
                        }));
        LinuxProgram program = machines.start("one", List.of(file.toString()));
        program.isWatched = true;
        machines.run(program);
        List<String> places =
                world.events.reachedPlaces().stream()
                        .map(each -> Event.isPlace(each.kind()) ? each.kind() : each.line())
                        .toList();
        return new Run(machines.printed, world.trace(), places, holds);
    }
}
