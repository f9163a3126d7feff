package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.List;

/// The absences after which a node that was far behind must lead. Reads are usually answered by the leader, so only then do clients see
/// the data that this node got when it caught up.
///
/// ```
///            0      returns   needed   leads    end
/// laggard    |-away-|
/// minority                    |--away--|              every write now needs the laggard
/// another                              |--away--|     only the laggard has those writes, so only it can be elected
/// ```
///
/// A majority runs at every time, and it does not matter which node led at first. The times may have any unit.
public record Takeover(long returns, long needed, long leads, long end) {

    public record Absence(NodeId node, long from, long to) {}

    /// Returns the absences, in the order in which they begin.
    ///
    /// @param nodes at least three, the laggard first. The last one is away last
    public List<Absence> absences(List<NodeId> nodes) {
        List<Absence> absences = new ArrayList<>();
        absences.add(new Absence(nodes.getFirst(), 0, returns));
        selectLeftBehind(nodes).forEach(node -> absences.add(new Absence(node, needed, leads)));
        selectAwayLast(nodes).forEach(node -> absences.add(new Absence(node, leads, end)));
        return absences;
    }

    /// Selects the minority that misses the writes after the laggard's return. The nodes are ordered as for [#absences].
    public static List<NodeId> selectLeftBehind(List<NodeId> nodes) {
        return nodes.subList(1, 1 + (nodes.size() - 1) / 2);
    }

    /// Selects the minority that has those writes, and is away during the election. The nodes are ordered as for [#absences].
    public static List<NodeId> selectAwayLast(List<NodeId> nodes) {
        return nodes.subList(nodes.size() - (nodes.size() - 1) / 2, nodes.size());
    }
}
