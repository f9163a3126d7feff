package dev.ordeal.workloads.workload;

import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The workloads `operations` and `tests`, which draw from what the description of a system names.
///
/// @param load null until a run's specification [gives it one][#of], because plans and the command line have only the name
/// @param keyCount the number of keys of that run
public record DescribedWorkload(String name, @Nullable OwnLoad load, int keyCount)
        implements Workload {
    public static final String PROGRESS_CHECK = "progress of operations";

    static Optional<Workload> named(String name) {
        return List.of(OwnLoad.OPERATIONS, OwnLoad.TESTS).contains(name)
                ? Optional.of(new DescribedWorkload(name, null, 1))
                : Optional.empty();
    }

    /// This workload as a system describes it.
    public DescribedWorkload of(TestedSystem system, int keys) {
        OwnLoad described =
                system.ownLoad(name)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        system.name() + " describes no " + name));
        return new DescribedWorkload(name, described, keys);
    }

    @Override
    public Optional<OwnLoad> own() {
        return Optional.ofNullable(load);
    }

    private boolean areCommands() {
        return name.equals(OwnLoad.TESTS);
    }

    @Override
    public String description() {
        return "the " + name + " of the system's ordeal.yaml";
    }

    @Override
    public List<String> checks() {
        if (load != null && load.usesTemplates()) {
            return List.of("test commands"); // Their own last command tests the recovery.
        }
        return areCommands() ? List.of("test commands", PROGRESS_CHECK) : List.of(PROGRESS_CHECK);
    }

    @Override
    public Optional<Operation> read(String key) {
        return Optional.empty();
    }

    /// An application that refuses has answered, and so has a test that fails.
    @Override
    public boolean isAnswer(Completion completion) {
        return completion instanceof Completion.Failed
                ? areCommands()
                : !(completion instanceof Completion.Unknown);
    }

    /// Commands have no key, and count as being on the first.
    @Override
    public List<String> keys(Operation operation) {
        return List.of(Objects.requireNonNullElse(operation.key(), key(1)));
    }

    @Override
    public List<Operation> openings(String key) {
        return once(own().orElseThrow().first(), key);
    }

    @Override
    public List<Operation> finalReads(String key) {
        return once(own().orElseThrow().last(), key);
    }

    /// One operation of each kind of the load, in the order of the description.
    public List<Operation> oneOfEachKind(String key) {
        List<OwnLoad.Kind> kinds = own().orElseThrow().load();
        RandomGenerator random = new SplittableRandom(1);
        return IntStream.range(0, kinds.size())
                .mapToObj(i -> operation(kinds.get(i), key, Integer.toString(i + 1), random))
                .toList();
    }

    private List<Operation> once(List<OwnLoad.Kind> kinds, String key) {
        // Serial episodes are compared with each other, so their keys must begin alike.
        RandomGenerator random = new SplittableRandom(SerialKeys.isKey(key) ? 0 : key.hashCode());
        return areCommands() && !key.equals(key(1))
                ? List.of()
                : kinds.stream()
                        .map(kind -> operation(kind, key, kind.name() + "-" + key, random))
                        .map(drawn ->
                                SerialKeys.isKey(key) ? SerialValues.of(drawn, kinds, 0) : drawn)
                        .toList();
    }

    @Override
    public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
        List<OwnLoad.Kind> kinds = own().orElseThrow().load();
        int draw = random.nextInt(kinds.stream().mapToInt(OwnLoad.Kind::weight).sum());
        int chosen = 0;
        while (draw >= kinds.get(chosen).weight()) {
            draw -= kinds.get(chosen++).weight();
        }
        return operation(kinds.get(chosen), key, fresh, random);
    }

    /// Any kind, whatever its weight: the healed cluster must answer each.
    @Override
    public Operation change(String key, String fresh) {
        List<OwnLoad.Kind> kinds = own().orElseThrow().load();
        RandomGenerator random = new SplittableRandom(fresh.hashCode());
        return operation(kinds.get(random.nextInt(kinds.size())), key, fresh, random);
    }

    /// An operation of the load by its name.
    public Operation ofKind(String f, String key, String fresh) {
        OwnLoad.Kind kind =
                own().orElseThrow().load().stream()
                        .filter(each -> each.name().equals(f))
                        .findFirst()
                        .orElseThrow();
        return operation(kind, key, fresh, new SplittableRandom(fresh.hashCode()));
    }

    private Operation operation(
            OwnLoad.Kind kind, String key, String fresh, RandomGenerator random) {
        if (kind.values().isEmpty()) {
            boolean hasValue = kind.takesValue() || Operation.needsArgument(kind.name());
            return new Operation(kind.name(), areCommands() ? null : key, hasValue ? fresh : null);
        }
        Map<String, Object> values = new LinkedHashMap<>();
        if (kind.takesValue()) {
            values.put(OwnLoad.VALUE, fresh);
        }
        kind.values().forEach((field, from) -> values.put(field, draw(from, key, random)));
        return new Operation(kind.name(), key, values);
    }

    private Object draw(OwnLoad.Drawn from, String key, RandomGenerator random) {
        return switch (from) {
            case OwnLoad.Drawn.Between(long least, long most) -> random.nextLong(least, most + 1);
            case OwnLoad.Drawn.OneOf(List<Object> choices) ->
                    choices.get(random.nextInt(choices.size()));
            case OwnLoad.Drawn.Text text -> RandomText.draw(text, random);
            case OwnLoad.Drawn.OtherKey() -> {
                String other = key(1 + random.nextInt(Math.max(1, keyCount - 1)));
                yield other.equals(key) ? key(keyCount) : other;
            }
        };
    }
}
