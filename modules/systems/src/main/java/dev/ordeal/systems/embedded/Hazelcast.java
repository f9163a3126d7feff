package dev.ordeal.systems.embedded;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.SelfContained;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Hazelcast's atomic numbers and references, locks and queues. Up to version 3.8 they are the available structures, later those of
/// the CP subsystem.
public final class Hazelcast extends JavaSystem implements SelfContained, RunPreferences {
    private static final String OLD = "3.8.3";
    private static final String AVAILABLE = "available";

    /// The mode with Hazelcast's default for operations whose outcome a member cannot know: it repeats them.
    private static final String AT_LEAST_ONCE = "at-least-once";

    public Hazelcast() {
        super("hazelcast", List.of("3.12.13", OLD));
        mode(AVAILABLE, "the structures outside the CP subsystem, as in 3.8");
        mode(
                AT_LEAST_ONCE,
                "the default of the CP subsystem; Hazelcast documents that an operation may then take effect twice");
        claims =
                Claims.linearizable("register", "ids", "counter", "lock")
                        .withLockExpiry(LockExpiry.SESSION);
    }

    @Override
    public Map<String, String> modes() {
        return version.equals(OLD) ? Map.of() : super.modes();
    }

    private boolean consistent() {
        return !version.equals(OLD) && !mode.equals(AVAILABLE);
    }

    @Override
    public Launch launch(Placement node) {
        Address member = node.listen(PEER);
        return program(
                node,
                List.of(
                        "hazelcast/Node.java",
                        consistent() ? "hazelcast/Consistent.java" : "hazelcast/Available.java"),
                member.host(),
                Integer.toString(member.port()),
                node.peers(PEER, "%2$s", ","),
                node.firstStart() ? "first" : "again",
                mode.equals(AT_LEAST_ONCE) ? "repeat" : "fail");
    }

    @Override
    public Optional<String> reservation() {
        return Optional.of(
                "Hazelcast %s keeps its data in memory, so a member that is killed comes back without them"
                        .formatted(version));
    }

    @Override
    public Claims claims() {
        return consistent() ? super.claims() : super.claims().and("queue", Claims.LINEARIZABLE);
    }

    /// A member deserializes Java objects from whoever connects, and runs them as tasks.
    @Override
    public Set<String> unprotectedPorts() {
        return Set.of(PEER);
    }
}
