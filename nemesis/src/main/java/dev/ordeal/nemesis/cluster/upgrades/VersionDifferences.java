package dev.ordeal.nemesis.cluster.upgrades;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeVersions;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tells which nodes and jobs differ between two versions. In doubt they do. It reads real files.
///
/// @param placements those with which the nodes are launched
/// @param haveDifferentImages for a cluster whose nodes all run in one image
record VersionDifferences(
        NodeVersions versions,
        Function<NodeId, Placement> placements,
        boolean haveDifferentImages) {
    /// Any other file may be a program, and load further files of the project.
    private static final Pattern SETTINGS =
            Pattern.compile(".*\\.(conf|cfg|cnf|ini|json|properties|toml|xml|ya?ml)");

    /// The nodes that differ, and the jobs of the new version that the old one does not have in the same form.
    Set<NodeId> machines() {
        List<FromImages.Job> oldJobs = versions.jobsOf(versions.old());
        Set<NodeId> machines = new TreeSet<>();
        versions.services().nodes().stream().filter(this::affect).forEach(machines::add);
        versions.jobsOf(versions.current()).stream()
                .filter(job -> oldJobs.stream().allMatch(old -> differ(old, job)))
                .forEach(job -> machines.add(job.machine()));
        return machines;
    }

    private boolean affect(NodeId node) {
        if (!versions.isInBoth(node) || haveDifferentImages) {
            return true;
        }
        Launch before = versions.old().launch(placements.apply(node));
        Launch after = versions.current().launch(placements.apply(node));
        if (versions.old() instanceof FromImages old
                && versions.current() instanceof FromImages current) {
            return differ(
                            new FromImages.Job(node, before, old.container(node)),
                            new FromImages.Job(node, after, current.container(node)))
                    || !old.entryPoint(node).equals(current.entryPoint(node));
        }
        Path oldProject = projectOf(versions.old());
        Path project = projectOf(versions.current());
        if (oldProject == null || project == null || text(before).equals(text(after))) {
            return !text(before).equals(text(after));
        }
        return !text(before).replace(oldProject.toString(), project.toString()).equals(text(after))
                || Pattern.compile(Pattern.quote(project.toString()) + "/?([\\w./-]*)")
                        .matcher(text(after))
                        .results()
                        .map(found -> found.group(1))
                        .map(file -> SETTINGS.matcher(file).matches() ? file : "")
                        .anyMatch(file ->
                                !ProjectTree.areEqual(
                                        oldProject.resolve(file), project.resolve(file)));
    }

    private static boolean differ(FromImages.Job one, FromImages.Job other) {
        List<Container.Volume> before = one.container().volumes();
        List<Container.Volume> after = other.container().volumes();
        return !text(one.launch()).equals(text(other.launch()))
                || !settings(one.container()).equals(settings(other.container()))
                || IntStream.range(0, before.size())
                        .anyMatch(place -> differ(before.get(place), after.get(place)));
    }

    private static List<Object> settings(Container container) {
        return List.of(
                container.image(),
                container.workingDirectory(),
                container.user(),
                container.isReadOnly(),
                container.volumes().stream().map(Container.Volume::target).toList());
    }

    private static boolean differ(Container.Volume one, Container.Volume other) {
        if (!one.isBindMount() || !other.isBindMount()) {
            return !one.sharedAs().equals(other.sharedAs());
        }
        return one.hasProjectFiles() && !ProjectTree.areEqual(one.source(), other.source());
    }

    private static String text(Launch launch) {
        return launch.after(Set.of()).toString();
    }

    private static @Nullable Path projectOf(TestedSystem system) {
        return system instanceof ContainerImage described
                ? described.userDirectory().orElse(null)
                : null;
    }
}
