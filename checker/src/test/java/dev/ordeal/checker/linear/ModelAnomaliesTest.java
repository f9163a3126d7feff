package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plants bugs in a service of leases with fencing tokens. Each must have one name for all seeds, whichever operation reveals it.
final class ModelAnomaliesTest {
    private static final int OPERATIONS = 150;
    private static final int KEYS = 4;
    private static final Lease FREE = new Lease("", 0);
    private static final Model<Lease> LEASES = Model.of("leases", FREE, ModelAnomaliesTest::step);

    /// @param owner empty if the lease is free
    private record Lease(String owner, long token) {
        /// Returns the lease after an operation; empty if that is refused.
        Optional<Lease> after(String operation, String client) {
            return switch (operation) {
                case "acquire" ->
                        Optional.of(new Lease(client, token + 1)).filter(next -> owner.isEmpty());
                case "revoke" -> Optional.of(new Lease("", token)).filter(next -> !owner.isEmpty());
                default -> Optional.of(this);
            };
        }

        String text() {
            return owner + "@" + token;
        }
    }

    private static Optional<Lease> step(Lease state, Call call) {
        Optional<Lease> next = state.after(call.f(), String.valueOf(call.argument()));
        if (!call.mayHaveHappened()) {
            return next.isEmpty() ? Optional.of(state) : Optional.empty();
        }
        return next.filter(lease -> call.couldAnswer(lease.text()));
    }

    /// Each bug begins in the middle of the run.
    enum Bug {
        /// For a while, half of the reads get the state that the service had when the bug began.
        DEPOSED_LEADER,
        /// The tokens of the free leases start again.
        FORGETS_FREE_LEASES,
        /// The service returns to the state that it had some operations earlier.
        LOSES_A_SUFFIX,
        /// All tokens grow by 100.
        SKIPS_TOKENS,
        /// Some reads get a text that no lease has.
        GARBLES_READS,
        /// The same for the results of acquisitions.
        GARBLES_GRANTS
    }

    private static History simulate(Bug bug, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        HistoryBuilder history = new HistoryBuilder();
        Map<String, Lease> leases = new HashMap<>();
        Map<String, Lease> earlier = Map.of();
        int start = OPERATIONS / 2;
        for (int i = 0; i < OPERATIONS; i++) {
            if (i == (bug == Bug.LOSES_A_SUFFIX ? start - 20 : start)) {
                earlier = Map.copyOf(leases);
            }
            if (i == start) {
                damage(bug, leases, earlier);
            }
            String key = "k" + random.nextInt(KEYS);
            String operation = List.of("lookup", "acquire", "revoke").get(random.nextInt(3));
            boolean mayBeWrong = i >= start && i < start + 50 && random.nextBoolean();
            boolean isStale = mayBeWrong && bug == Bug.DEPOSED_LEADER && operation.equals("lookup");
            boolean isGarbled =
                    mayBeWrong
                            && operation.equals(bug == Bug.GARBLES_READS ? "lookup" : "acquire")
                            && (bug == Bug.GARBLES_READS || bug == Bug.GARBLES_GRANTS);
            Optional<Lease> next =
                    (isStale ? earlier : leases).getOrDefault(key, FREE).after(operation, "c" + i);
            if (!isStale) {
                next.ifPresent(lease -> leases.put(key, lease));
            }
            history.invoke(2L * i, i, operation, key, "c" + i);
            if (random.nextInt(30) == 0) {
                history.unknown(2L * i + 1, i);
            } else if (next.isEmpty()) {
                history.mismatch(2L * i + 1, i);
            } else {
                history.returned(2L * i + 1, i, isGarbled ? "?" : next.get().text());
            }
        }
        history.nemesis(new NemesisEvent.PhaseEntered(2L * OPERATIONS, RunPhase.FINAL));
        for (int key = 0; key < KEYS; key++) {
            long nanos = 2L * (OPERATIONS + key);
            history.invoke(nanos, "final", "lookup", "k" + key);
            history.returned(nanos + 1, "final", leases.getOrDefault("k" + key, FREE).text());
        }
        return history.build();
    }

    private static void damage(Bug bug, Map<String, Lease> leases, Map<String, Lease> earlier) {
        switch (bug) {
            case FORGETS_FREE_LEASES -> leases.values().removeIf(lease -> lease.owner.isEmpty());
            case LOSES_A_SUFFIX -> leases.putAll(earlier);
            case SKIPS_TOKENS ->
                    leases.replaceAll((key, lease) -> new Lease(lease.owner, lease.token + 100));
            case DEPOSED_LEADER, GARBLES_READS, GARBLES_GRANTS -> {}
        }
    }

    /// Returns the name of the first violated key, as the id of a bug has it; empty if the history is valid.
    private static Optional<String> nameFirst(History history, Bounds naming) {
        List<PartResult> violated =
                Linearizability.check(history, LEASES, Bounds.defaults()).stream()
                        .filter(part -> part.decision() instanceof Decision.NotLinearizable)
                        .toList();
        return ModelAnomalies.name(violated, LEASES, new LongestOrders(LEASES), naming.start())
                .ofParts()
                .stream()
                .findFirst()
                .map(name -> name.orElse("unnamed"));
    }

    @ParameterizedTest
    @CsvSource({
        "DEPOSED_LEADER, stale read",
        "FORGETS_FREE_LEASES, lost write",
        "LOSES_A_SUFFIX, lost write",
        "SKIPS_TOKENS, impossible state",
        "GARBLES_READS, impossible result of lookup",
        "GARBLES_GRANTS, impossible result of acquire"
    })
    void aBugHasOneNameForAllSeeds(Bug bug, String name) {
        List<String> names =
                LongStream.rangeClosed(1, 30)
                        .mapToObj(seed -> nameFirst(simulate(bug, seed), Bounds.defaults()))
                        .flatMap(Optional::stream)
                        .toList();

        // A change may follow the wrong answer at once, and hide whether the missed state was still
        // there.
        assertThat(names).isSubsetOf(name, "data loss or stale read");
        assertThat(names).filteredOn(name::equals).hasSizeGreaterThan(20);
    }

    @Test
    void aBudgetThatIsUsedUpGivesNoName() {
        assertThat(nameFirst(simulate(Bug.SKIPS_TOKENS, 1), Bounds.defaults().withSteps(1)))
                .contains("unnamed");
    }
}
