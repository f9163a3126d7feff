package dev.ordeal.workloads.run.templates;

import dev.ordeal.nemesis.system.TestCommand;
import dev.ordeal.nemesis.system.TestCommand.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which commands of the test templates one run has, and when each may start, by the rules of Antithesis. The seed chooses one template,
/// one `first` command, either one singleton or the other drivers, and one `eventually` or `finally` command.
final class Timeline {
    /// A serial driver stops the parallel ones, so they need more draws to overlap.
    private static final int PARALLEL_WEIGHT = 4;

    private final long seed;
    private final int parallel;
    final Optional<TestCommand> first;
    private final Optional<TestCommand> last;

    /// In place of a `finally` command whose drivers did not complete.
    private final Optional<TestCommand> fallback;

    /// Each command of the load, as often as its weight.
    private final List<TestCommand> load = new ArrayList<>();

    private final List<TestCommand> running = new ArrayList<>();
    private final Set<String> completed = new HashSet<>();
    private boolean hasDriven;
    private boolean hasLostDriver;

    /// A serial driver that waits for the running drivers. No other driver overtakes it.
    private @Nullable TestCommand waiting;

    /// @param parallel how many drivers may run at once, and how many `anytime` commands
    Timeline(List<TestCommand> commands, long seed, int parallel) {
        this.seed = seed;
        this.parallel = parallel;
        RandomGenerator random = new SplittableRandom(seed);
        String template =
                draw(commands.stream().map(TestCommand::template).distinct(), random).orElseThrow();
        List<TestCommand> own =
                commands.stream().filter(command -> command.template().equals(template)).toList();
        first = draw(withRole(own, Role.FIRST), random);
        last = draw(withRole(own, Role.EVENTUALLY, Role.FINALLY), random);
        fallback = draw(withRole(own, Role.EVENTUALLY), random);
        Optional<TestCommand> singleton =
                draw(drivers(own), random).filter(driver -> driver.role() == Role.SINGLETON_DRIVER);
        if (singleton.isPresent()) {
            load.add(singleton.get());
        } else {
            withRole(own, Role.PARALLEL_DRIVER)
                    .forEach(driver -> load.addAll(Collections.nCopies(PARALLEL_WEIGHT, driver)));
            withRole(own, Role.SERIAL_DRIVER).forEach(load::add);
        }
        withRole(own, Role.ANYTIME).forEach(load::add);
    }

    private static Stream<TestCommand> withRole(List<TestCommand> commands, Role... roles) {
        return commands.stream().filter(command -> List.of(roles).contains(command.role()));
    }

    private static Stream<TestCommand> drivers(List<TestCommand> commands) {
        return commands.stream().filter(command -> command.role().isDriver());
    }

    private static <T> Optional<T> draw(Stream<T> candidates, RandomGenerator random) {
        List<T> choices = candidates.toList();
        return choices.isEmpty()
                ? Optional.empty()
                : Optional.of(choices.get(random.nextInt(choices.size())));
    }

    /// The command for a planned arrival; empty if the rules do not let it start now.
    ///
    /// @param value that of the arrival, so that a shrunk plan mostly draws the same commands
    Optional<TestCommand> next(String value, Predicate<TestCommand> canRun) {
        if (waiting != null && !canRun.test(waiting)) {
            waiting = null;
        }
        long runningDrivers = drivers(running).count();
        if (waiting != null && runningDrivers == 0) {
            return Optional.of(waiting);
        }
        RandomGenerator random = new SplittableRandom(31 * seed + value.hashCode());
        boolean needsDriver = !hasDriven && drivers(load).findAny().isPresent();
        Optional<TestCommand> drawn =
                draw((needsDriver ? drivers(load) : load.stream()).filter(canRun), random);
        boolean isExclusive =
                waiting != null || withRole(running, Role.SERIAL_DRIVER).findAny().isPresent();
        if (!isExclusive && runningDrivers > 0) {
            waiting = drawn.filter(command -> command.role() == Role.SERIAL_DRIVER).orElse(null);
        }
        return drawn.filter(command ->
                switch (command.role()) {
                    case PARALLEL_DRIVER -> !isExclusive && runningDrivers < parallel;
                    case SERIAL_DRIVER -> runningDrivers == 0;
                    case SINGLETON_DRIVER -> !hasDriven;
                    case ANYTIME -> running.size() - runningDrivers < parallel;
                    case FIRST, EVENTUALLY, FINALLY -> false;
                });
    }

    void started(TestCommand command) {
        running.add(command);
        hasDriven |= command.role().isDriver();
        if (command.equals(waiting)) {
            waiting = null;
        }
    }

    /// @param hasExited false if it was killed
    void ended(TestCommand command, boolean hasExited) {
        running.remove(command);
        if (hasExited) {
            completed.add(command.name());
        } else if (command.role().isDriver()) {
            hasLostDriver = true;
        }
    }

    /// An `eventually` command does not wait for drivers. We still wait for one result of each, or it would be untested.
    boolean mayKillDrivers() {
        return last().filter(command -> command.role() == Role.EVENTUALLY).isPresent()
                && drivers(running).allMatch(driver -> completed.contains(driver.name()));
    }

    /// The command that ends the run. There is only one, because it may destroy what another would check.
    Optional<TestCommand> last() {
        if (!hasDriven && drivers(load).findAny().isPresent()) {
            return Optional.empty();
        }
        return last.filter(command -> command.role() == Role.EVENTUALLY || !hasLostDriver)
                .or(() -> fallback);
    }

    /// The command that was to end the run, if neither it nor another may.
    Optional<TestCommand> missedLast() {
        return last().isEmpty() ? last : Optional.empty();
    }
}
