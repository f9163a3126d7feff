package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A fault of ours, which says in one place what it is.
interface OwnFault extends Fault {
    /// What a fault is.
    ///
    /// @param lasting long enough for other faults to strike meanwhile, unless the fault gives another reason
    /// @param needs the controls; with [Control#LEADER], it hits only the leader, or only a follower
    record Traits(
            String kind,
            Enum<?> variant,
            Lasting lasting,
            Set<Control> needs,
            boolean isBackground,
            boolean isDrawn) {
        Traits(String kind, Enum<?> variant, Lasting lasting, Set<Control> needs) {
            this(kind, variant, lasting, needs, false, true);
        }

        Traits inBackground(boolean yes) {
            return new Traits(kind, variant, lasting, needs, yes, isDrawn);
        }

        Traits drawn(boolean yes) {
            return new Traits(kind, variant, lasting, needs, isBackground, yes);
        }
    }

    Traits traits();

    Optional<Course> aim(Choice choice);

    @Override
    default Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        return aim(new Choice(nodes, nodes, leader, random));
    }

    @Override
    default String kind() {
        return traits().kind;
    }

    @Override
    default String variant() {
        return word(traits().variant);
    }

    /// The name as users type it: `majority-ring`.
    static String word(Enum<?> variant) {
        return variant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    default Lasting lasting() {
        return traits().lasting;
    }

    @Override
    default Set<Control> needs() {
        return traits().needs;
    }

    @Override
    default boolean aimsAtTheLeader() {
        return needs().contains(Control.LEADER) && !aimsAtAFollower();
    }

    /// Whether its kind in `--faults` leaves it out. A new variant must be named, because seeds would get other plans otherwise.
    default boolean mustBeNamed() {
        return aimsAtAFollower();
    }

    /// Whether it hits only a node that does not lead.
    default boolean aimsAtAFollower() {
        return traits().variant == Target.FOLLOWER;
    }

    @Override
    default boolean isBackground() {
        return traits().isBackground;
    }

    @Override
    default boolean isDrawn() {
        return traits().isDrawn && !aimsAtAFollower();
    }
}
