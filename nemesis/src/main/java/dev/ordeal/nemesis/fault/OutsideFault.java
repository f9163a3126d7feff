package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.outside.OutsideFailure;
import dev.ordeal.nemesis.outside.OutsideServices;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Outside services fail requests: `outside lost`, `outside 503:charges`. Only systems that have such services know these faults, so
/// [Faults#all] leaves them out.
///
/// @param target a host or a route; empty: all
public record OutsideFault(OutsideFailure failure, String target) implements Fault {
    public static final String KIND = "outside";

    /// Each variant, for all routes.
    public static List<Fault> all() {
        return aimedAt("");
    }

    private static List<Fault> aimedAt(String target) {
        return Stream.of(OutsideFailure.values())
                .<Fault>map(failure -> new OutsideFault(failure, target))
                .toList();
    }

    /// @param words those after the kind: a variant, a target, both or none
    static List<Fault> parse(List<String> words) {
        if (words.isEmpty()) {
            return all();
        }
        for (OutsideFailure failure : OutsideFailure.values()) {
            if (failure.word.equals(words.getFirst())) {
                return List.of(
                        new OutsideFault(
                                failure, String.join(":", words.subList(1, words.size()))));
            }
        }
        return aimedAt(String.join(":", words));
    }

    /// Empty if these services have its target.
    public Optional<String> whyNoTarget(OutsideServices services) {
        return services.routes().stream().anyMatch(route -> route.isTarget(target))
                ? Optional.empty()
                : Optional.of(
                        "\"%s\" is neither a variant (lost, late, 429, 503), a route (%s) nor a host under outside"
                                .formatted(target, String.join(", ", services.names())));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public String variant() {
        return target.isEmpty() ? failure.word : failure.word + ":" + target;
    }

    @Override
    public Set<Control> needs() {
        return Set.of(Control.OUTSIDE);
    }

    @Override
    public boolean isBackground() {
        return true;
    }

    /// A late answer matters most when it outlasts the caller's timeout.
    @Override
    public Lasting lasting() {
        return failure == OutsideFailure.LATE
                ? new Lasting(6_000, 15_000)
                : new Lasting(500, 2_000);
    }

    /// Some strikes spare half of the requests. Otherwise the second of two calls would hardly ever be the one that fails.
    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        return Optional.of(
                Course.of(
                        new Injection.AtOutside(failure, target, random.nextBoolean() ? 100 : 50)));
    }
}
