package dev.ordeal.nemesis.cluster.upgrades;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeVersions;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The services that an upgrade will replace, add or remove, and the others. It is known before any node starts.
public record ReplacedServices(List<String> replaced, List<String> unchanged) {
    /// Compares two versions whose images have been prepared.
    ///
    /// @param inOneImage whether all nodes run in the image of a [ContainerImage]
    public static ReplacedServices of(NodeVersions versions, boolean inOneImage) {
        Services services = versions.services();
        Set<NodeId> machines =
                new VersionDifferences(
                                versions,
                                node -> placement(services, node, inOneImage),
                                inOneImage
                                        && !haveSameImage(
                                                (ContainerImage) versions.old(),
                                                (ContainerImage) versions.current()))
                        .machines();
        List<String> replaced = new ArrayList<>();
        List<String> unchanged = new ArrayList<>();
        for (Service service : services.all()) {
            (Collections.disjoint(service.nodes(), machines) ? unchanged : replaced)
                    .add(service.name());
        }
        machines.stream()
                .filter(job -> !services.nodes().contains(job))
                .forEach(job -> replaced.add(job.name()));
        return new ReplacedServices(replaced, unchanged);
    }

    private static boolean haveSameImage(ContainerImage old, ContainerImage current) {
        return old.imageName().equals(current.imageName())
                && (old.imageName().isPresent()
                        || (old.hasImage()
                                && current.hasImage()
                                && ProjectTree.areEqual(old.imageFolder(), current.imageFolder())));
    }

    /// Any place will do, since both versions get the same one.
    private static Placement placement(Services services, NodeId node, boolean isContainer) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        for (NodeId each : services.nodes()) {
            SortedMap<String, Address> ports = new TreeMap<>();
            services.of(each)
                    .ports()
                    .forEach(port ->
                            ports.put(port.name(), new Address(each.name(), port.number())));
            addresses.put(each, ports);
        }
        return new Placement(
                node,
                new TreeSet<>(services.of(node).nodes()),
                addresses,
                Objects.requireNonNull(addresses.get(node)),
                Path.of("/tmp", node.name()),
                null,
                isContainer,
                true);
    }
}
