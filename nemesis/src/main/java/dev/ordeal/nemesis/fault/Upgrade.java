package dev.ordeal.nemesis.fault;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Takes the nodes from an old version to the new one. Unlike other faults, it is never lifted, and a plan has at most one.
public record Upgrade(Style style) implements OwnFault {
    public static final String KIND = "upgrade";

    public enum Style {
        /// One node at a time, with a pause in each mixed state.
        ROLLING,
        /// All nodes stop before the first one starts, as with `docker compose up`.
        ALL,
        /// Rolls forward, back, and forward again.
        ROLLBACK
    }

    /// The variants that `upgrade` stands for. Many systems promise no rollback.
    public static List<Fault> usual() {
        return List.of(new Upgrade(Style.ROLLING), new Upgrade(Style.ALL));
    }

    /// @param words those after the kind
    static List<Fault> parse(List<String> words) {
        return words.isEmpty()
                ? usual()
                : Stream.of(Style.values())
                        .<Fault>map(Upgrade::new)
                        .filter(fault -> words.equals(List.of(fault.variant())))
                        .toList();
    }

    public static List<Fault> among(List<Fault> faults) {
        return faults.stream().filter(Upgrade.class::isInstance).toList();
    }

    public static List<Fault> excludedFrom(List<Fault> faults) {
        return faults.stream().filter(fault -> !(fault instanceof Upgrade)).toList();
    }

    @Override
    public Traits traits() {
        return new Traits(KIND, style, Kill.LASTING, EnumSet.of(Control.KILL, Control.STOP))
                .drawn(false);
    }

    /// It has no course, because only the cluster knows which nodes differ between the versions.
    @Override
    public Optional<Course> aim(Choice choice) {
        return Optional.empty();
    }
}
