package dev.ordeal.workloads.run.templates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.TestCommand;
import dev.ordeal.nemesis.system.TestCommand.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TimelineTest {
    private static final int PARALLEL = 3;

    private static List<TestCommand> commands(String names) {
        return Stream.of(names.split(" "))
                .map(name -> name.split("/", 2))
                .map(parts ->
                        new TestCommand(
                                new NodeId("client"),
                                parts[0],
                                parts[1],
                                Role.ofFile(parts[1]).orElseThrow()))
                .toList();
    }

    @Test
    void randomRunsKeepTheRulesAndTogetherHaveEveryCommand() {
        List<TestCommand> commands =
                commands(
                        "a/first_1 a/first_2 a/parallel_driver_1 a/parallel_driver_2 a/serial_driver_1 a/serial_driver_2"
                                + " a/singleton_driver_1 a/singleton_driver_2 a/anytime_1 a/eventually_1 a/finally_1 b/anytime_1 b/finally_1");
        Set<TestCommand> seen = new HashSet<>();
        for (int seed = 0; seed < 100; seed++) {
            Timeline timeline = new Timeline(commands, seed, PARALLEL);
            List<TestCommand> ran = runLoad(timeline, new SplittableRandom(-seed));
            timeline.first.ifPresent(ran::add);
            ran.add(timeline.last().orElseThrow());
            assertThat(ran.stream().map(TestCommand::template).distinct()).hasSize(1);
            assertThat(drivers(ran))
                    .matches(roles -> roles.size() == 1 || !roles.contains(Role.SINGLETON_DRIVER));
            assertThat(drivers(ran))
                    .matches(
                            roles ->
                                    roles.contains(Role.SERIAL_DRIVER)
                                            == roles.contains(Role.PARALLEL_DRIVER),
                            "neither starves");
            seen.addAll(ran);
        }
        assertThat(seen).containsExactlyInAnyOrderElementsOf(commands);
    }

    private static List<TestCommand> runLoad(Timeline timeline, RandomGenerator random) {
        List<TestCommand> ran = new ArrayList<>();
        List<TestCommand> running = new ArrayList<>();
        for (int arrival = 0; arrival < 100; arrival++) {
            timeline.next(Integer.toString(arrival), command -> true)
                    .ifPresent(command -> {
                        timeline.started(command);
                        running.add(command);
                        ran.add(command);
                    });
            assertThat(drivers(running))
                    .hasSizeLessThanOrEqualTo(
                            drivers(running).contains(Role.SERIAL_DRIVER) ? 1 : PARALLEL);
            if (!running.isEmpty() && random.nextBoolean()) {
                timeline.ended(running.remove(random.nextInt(running.size())), true);
            }
        }
        return ran;
    }

    private static List<Role> drivers(List<TestCommand> commands) {
        return commands.stream().map(TestCommand::role).filter(Role::isDriver).toList();
    }

    @Test
    void finallyNeedsAllDriversToHaveExited() {
        List<TestCommand> commands = commands("a/parallel_driver_1 a/finally_1");
        Timeline timeline = new Timeline(commands, 1, PARALLEL);
        timeline.started(commands.getFirst());
        timeline.ended(commands.getFirst(), true);
        timeline.started(commands.getFirst());
        assertThat(timeline.mayKillDrivers()).isFalse();
        timeline.ended(commands.getFirst(), false);
        assertThat(timeline.last()).isEmpty();
        assertThat(timeline.missedLast()).contains(commands.getLast());
    }

    @Test
    void eventuallyKillsOnlyDriversThatHaveHadAResult() {
        List<TestCommand> commands = commands("a/parallel_driver_1 a/eventually_1");
        Timeline timeline = new Timeline(commands, 1, PARALLEL);
        assertThat(timeline.last()).isEmpty();
        timeline.started(commands.getFirst());
        timeline.started(commands.getFirst());
        assertThat(timeline.mayKillDrivers()).isFalse();
        timeline.ended(commands.getFirst(), true);
        assertThat(timeline.mayKillDrivers()).isTrue();
    }
}
