package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A workload of generators of unique ids. Clients request ids. A generator must never return the same id twice.
public record Ids() implements OwnWorkload {
    @Override
    public Traits traits() {
        List<String> checks = List.of("linearizable unique-ids", "progress");
        return new Traits(
                "ids",
                "unique ids: no id may be given twice",
                DataShape.OTHER_SINGLE_VALUE,
                checks);
    }

    @Override
    public Optional<KeyLifetime> keyLifetime() {
        return Optional.empty();
    }

    @Override
    public String key(int number) {
        return "ids" + number;
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.empty();
    }

    @Override
    public Operation change(String key, String fresh) {
        return Operation.generate(key);
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return Stream.concat(Mistake.OF_WRITES.stream(), Stream.of(Mistake.ID_GIVEN_TWICE))
                .toList();
    }

    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        return List.of(
                ProbeStep.mustSucceed(Operation.generate(key)),
                ProbeStep.toEveryNode(() -> Operation.generate(key)));
    }

    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        Operation stale = Operation.generate(keys.take());
        Operation lost = Operation.generate(keys.take());
        return new ProbeRound(
                List.of(new StaleCase(List.of(stale), () -> stale, change -> List.of(stale))),
                List.of(new ChangeCase(List.of(lost), () -> lost)));
    }
}
