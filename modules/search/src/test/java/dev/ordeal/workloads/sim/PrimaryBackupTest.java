package dev.ordeal.workloads.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Disk;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Shrunk;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the simulator, the swarm and the shrinker with another system than our own.
@Tag("nightly")
final class PrimaryBackupTest {

    private static Judgement judged(Scenario plan) {
        return Executor.of(plan).run(plan).judgement();
    }

    private static final int SEEDS = 200;

    /// From here on, the first violation of each bug needs only two strikes.
    private static final long FIRST_SEED = 10;

    private static Draw draw(long seed, @Nullable String bug) {
        return Draw.of(new PrimaryBackup(), new Register(), seed, null, bug);
    }

    /// The run of a seed on two nodes, without bit flips on disk, which this system cannot survive.
    private static Scenario scenario(long seed, @Nullable String bug) {
        Scenario drawn = draw(seed, bug).scenario();
        Scenario without =
                drawn.withStrikes(
                        drawn.plan().strikes().stream()
                                .filter(strike ->
                                        !strike.fault().equals(new Disk(DiskFailure.FLIP)))
                                .map(Strike::open)
                                .toList());
        return without.withNodes(2);
    }

    @ParameterizedTest
    @CsvSource({PrimaryBackup.EARLY_ACK, PrimaryBackup.BACKUP_READS})
    void findsAndShrinksABug(String bug) {
        Scenario found =
                LongStream.rangeClosed(FIRST_SEED, SEEDS)
                        .mapToObj(seed -> scenario(seed, bug))
                        .filter(it -> violation(it).isPresent())
                        .findFirst()
                        .orElseThrow();
        assertThat(violation(found)).map(BugId::check).hasValue("linearizable register");
        Shrunk shrunk =
                new Triage(Path.of("unused"), new Cancellation())
                        .shrinking(5_000, Duration.ofMinutes(2))
                        .shrink(found, null)
                        .orElseThrow();
        assertThat(shrunk.operations()).isLessThan(found.plan().arrivals().size() / 10);
        assertThat(shrunk.strikes()).isLessThanOrEqualTo(2);
        Scenario read = PlanJson.read(PlanJson.write(shrunk.scenario()));
        assertThat(read).isEqualTo(shrunk.scenario());
        assertThat(shrunk.violation().bug().isIn(judged(read))).isTrue();
    }

    @Test
    void correctSystemRaisesNoAlarm() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(violation(scenario(seed, null))).as("seed %s", seed).isEmpty();
        }
    }

    /// A register that must be written before everything else.
    private record Opened() implements Workload {
        @Override
        public String name() {
            return "opened";
        }

        @Override
        public String description() {
            return "registers with a first value";
        }

        @Override
        public List<String> checks() {
            return new Register().checks();
        }

        @Override
        public Optional<Operation> opening(String key) {
            return Optional.of(Operation.write(key, name()));
        }

        @Override
        public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
            return Operation.write(key, fresh);
        }

        @Override
        public Operation change(String key, String fresh) {
            return Operation.write(key, fresh);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyKeyIsOpenedBeforeTheLoad(long seed) {
        Draw draw = Draw.of(new PrimaryBackup(), new Opened(), seed, null, null);
        History history = Executor.of(draw.scenario()).run(draw.scenario()).history();
        Set<Integer> opened = new HashSet<>();
        for (int i = 0; opened.size() < draw.spec().keys(); i++) {
            assertThat(history.argument(i)).isEqualTo("opened");
            if (history.outcome(i) == Outcome.OK) {
                opened.add(history.keyId(i));
            }
        }
    }

    private static Optional<BugId> violation(Scenario scenario) {
        return BugId.first(scenario, judged(scenario));
    }
}
