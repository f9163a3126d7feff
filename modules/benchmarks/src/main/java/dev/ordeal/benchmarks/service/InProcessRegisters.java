package dev.ordeal.benchmarks.service;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SystemSource;
import dev.ordeal.nemesis.system.TestedSystem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Registers in a map inside Ordeal's own process. They answer at once, so a run against them measures only the runner. Their node is an idle
/// process, since every system needs one.
public final class InProcessRegisters implements TestedSystem {
    public static final String NAME = "bench-in-process";

    private final Map<String, String> values = new ConcurrentHashMap<>();

    /// Finds this system by its name, without adding it to the systems that the help offers.
    public static final class Source implements SystemSource {
        @Override
        public Optional<TestedSystem> named(String name) {
            return name.equals(NAME) ? Optional.of(new InProcessRegisters()) : Optional.empty();
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int usualNodes() {
        return 1;
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(CLIENT, 7000));
    }

    @Override
    public Launch launch(Placement node) {
        return Launch.of("sleep", Long.toString(Duration.ofDays(2).toSeconds()));
    }

    @Override
    public boolean ready(Placement node, Duration timeout) {
        return true;
    }

    @Override
    public Claims claims() {
        return Claims.linearizable("register").without("cas");
    }

    @Override
    public Client open(Placement node, long process) {
        return (operation, timeout) -> {
            String key = operation.requiredKey();
            if (!operation.reads()) {
                values.put(key, operation.text());
            }
            return operation.reads() ? Completion.saw(values.get(key)) : Completion.done();
        };
    }
}
