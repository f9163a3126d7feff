package dev.ordeal.nemesis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// One direction between two nodes. It carries what `from` sends to `to`, both requests and responses.
public record Link(NodeId from, NodeId to) implements Comparable<Link> {
    public Link {
        if (from.equals(to)) {
            throw new IllegalArgumentException("a link needs two nodes, not " + from + " twice");
        }
    }

    /// Both directions between each two of these nodes.
    public static List<Link> among(Collection<NodeId> nodes) {
        List<Link> links = new ArrayList<>();
        for (NodeId from : nodes) {
            for (NodeId to : nodes) {
                if (!from.equals(to)) {
                    links.add(new Link(from, to));
                }
            }
        }
        return links;
    }

    /// Both directions of every link between a group and the other nodes of a cluster.
    public static List<Link> around(Collection<NodeId> group, Collection<NodeId> cluster) {
        List<Link> links = new ArrayList<>();
        for (NodeId inside : group) {
            for (NodeId outside : cluster) {
                if (!group.contains(outside)) {
                    links.add(new Link(inside, outside));
                    links.add(new Link(outside, inside));
                }
            }
        }
        return links;
    }

    public Link reverse() {
        return new Link(to, from);
    }

    public boolean touches(NodeId node) {
        return from.equals(node) || to.equals(node);
    }

    @Override
    public int compareTo(Link other) {
        int byFrom = from.compareTo(other.from);
        return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }

    @Override
    public String toString() {
        return from + "→" + to;
    }
}
