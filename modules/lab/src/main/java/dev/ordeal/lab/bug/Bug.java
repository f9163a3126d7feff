package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import java.util.List;
import java.util.function.Supplier;

/// Describes a bug that can be planted in a node.
///
/// @param id the name that selects the bug
/// @param wrong what the node does wrong
/// @param hadBy the systems that had the bug
/// @param breaks the rule that the node breaks, with the section of the paper
/// @param foundBy the checks that are expected to find it
/// @param exposedBy the faults and operations that expose the bug
/// @param planted creates the hooks for one node
public record Bug(
        String id,
        String wrong,
        String hadBy,
        String breaks,
        List<Check> foundBy,
        String exposedBy,
        Supplier<Hooks> planted) {

    public Bug {
        foundBy = List.copyOf(foundBy);
    }
}
