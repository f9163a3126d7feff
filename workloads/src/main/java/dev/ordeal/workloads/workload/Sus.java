package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A workload in rounds. In each round several clients declare a list of names, as successive leaders of a group would, and all
/// clients read the result. The service must decide on one of the lists, and all clients must read this list from then on.
public record Sus() implements OwnWorkload {
    /// The number of operations in each round.
    private static final int OPERATIONS_PER_ROUND = 50;

    @Override
    public Traits traits() {
        List<String> checks =
                List.of(
                        "declared-lists",
                        "linearizable declared-list",
                        "commit",
                        "election",
                        "progress");
        return new Traits(
                "sus",
                "rounds: several clients declare a list, one of the lists is decided, and all clients read it",
                DataShape.COLLECTION,
                checks);
    }

    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.of(KeyLifetime.PLANNED);
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        String round = "round " + (1 + Integer.parseInt(fresh) / OPERATIONS_PER_ROUND);
        boolean declares = mix.draw(random, 25, 10, 60);
        return declares ? Operation.declare(round, names(fresh)) : Operation.read(round);
    }

    /// Declares a list in a new round. Other rounds may be decided, and then refuse every declaration.
    @Override
    public Operation change(String key, String fresh) {
        return Operation.declare("demand " + fresh, names(fresh));
    }

    /// A list that no other operation declares. One of five is longer than usual; those of demands that a plan adds are not.
    private static List<String> names(String fresh) {
        List<String> names =
                new ArrayList<>(List.of("Charlie " + fresh, "Eve " + fresh, "Bob " + fresh));
        int number = fresh.startsWith("more") ? 1 : Integer.parseInt(fresh);
        for (int more = 0; number % 5 == 0 && more <= number % 64; more++) {
            names.add("Mallory " + more + " " + fresh);
        }
        return names;
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return Mistakes.ofData(checks, Mistake.SECOND_DECLARATION);
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        Operation first = change(key, fresh.get());
        String round = first.requiredKey();
        return List.of(
                ProbeStep.mustSucceed(first),
                ProbeStep.toEveryNode(() -> Operation.declare(round, names(fresh.get()))),
                ProbeStep.toEveryNode(() -> Operation.read(round)));
    }

    /// Each declaration opens a round of its own, so the cases need no keys.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        Supplier<Operation> declare = () -> change(key(1), fresh.get());
        return new ProbeRound(
                List.of(
                        new StaleCase(
                                List.of(),
                                declare,
                                decided ->
                                        List.of(
                                                Operation.read(decided.requiredKey()),
                                                Operation.declare(
                                                        decided.requiredKey(),
                                                        names(fresh.get()))))),
                List.of(new ChangeCase(List.of(), declare)));
    }
}
