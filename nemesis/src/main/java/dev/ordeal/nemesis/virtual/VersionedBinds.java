package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.upgrades.ProjectTree;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The bind mounts of an upgrade. Its versions are in two directories, but a deployment has one, in which data survives.
///
/// So both versions share each source that a service can write to, and it is updated in place when the first container of the other version
/// mounts it. What the old checkout lacks, such as a secret, comes from today's directory. To be used outside of the simulation.
final class VersionedBinds {
    /// By the name of a mount, the one whose files it gets.
    private final Map<String, Volume> substitutes = new HashMap<>();

    /// By the name of a shared source, the version of it that is checked out.
    private final Map<String, Path> checkedOut = new HashMap<>();

    VersionedBinds(ClusterSpec spec) {
        if (spec.atStart().system().equals(spec.system())) {
            return;
        }
        List<Volume> old = bindsOf(spec.atStart().system(), spec.nodes());
        for (Volume today : bindsOf(spec.system(), spec.nodes())) {
            old.stream()
                    .filter(before ->
                            pathIn(spec.atStart().system(), before)
                                    .equals(pathIn(spec.system(), today)))
                    .forEach(before -> pair(before, today, old));
        }
    }

    private void pair(Volume before, Volume today, List<Volume> allOld) {
        boolean isWritable =
                allOld.stream()
                        .anyMatch(outer ->
                                outer.kind() != Kind.READ_ONLY
                                        && before.source().startsWith(outer.source()));
        if (!before.hasProjectFiles()) {
            substitutes.put(before.sharedAs(), today);
        } else if (isWritable) {
            substitutes.put(today.sharedAs(), before);
            checkedOut.put(before.sharedAs(), before.source());
        }
    }

    private static Path pathIn(TestedSystem version, Volume bind) {
        return ((FromImages) version)
                .definitions()
                .getFirst()
                .toAbsolutePath()
                .relativize(bind.source().toAbsolutePath());
    }

    private static List<Volume> bindsOf(TestedSystem version, int nodes) {
        FromImages images = (FromImages) version;
        return version.services(nodes).nodes().stream()
                .flatMap(node ->
                        Stream.concat(
                                Stream.of(images.container(node)),
                                images.jobsBefore(node).stream().map(FromImages.Job::container)))
                .flatMap(container -> container.volumes().stream())
                .filter(Volume::isBindMount)
                .distinct()
                .toList();
    }

    Container applyTo(Container container) {
        return new Container(
                container.image(),
                container.root(),
                container.workingDirectory(),
                container.user(),
                container.groups(),
                container.owners(),
                container.volumes().stream().map(this::substitute).toList(),
                container.isReadOnly());
    }

    private Volume substitute(Volume volume) {
        Volume files = substitutes.getOrDefault(volume.sharedAs(), volume);
        return new Volume(volume.kind(), files.source(), volume.target(), files.sharedAs());
    }

    /// Brings the shared sources that a container has mounted to its version.
    void checkOut(Container container, Volumes mounted) throws IOException {
        for (Volume volume : container.volumes()) {
            Path before = checkedOut.replace(substitute(volume).sharedAs(), volume.source());
            if (before != null && !before.equals(volume.source())) {
                ProjectTree.update(
                        mounted.sourceOf(Path.of(volume.target())),
                        before.toRealPath(),
                        volume.source().toRealPath());
            }
        }
    }
}
