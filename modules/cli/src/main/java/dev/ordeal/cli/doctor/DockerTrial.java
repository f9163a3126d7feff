package dev.ordeal.cli.doctor;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.LiveClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/// Tries what a run in Docker does first: it starts two nodes of a system with their helpers, and cuts their link.
final class DockerTrial {
    private static final String WHAT = "Docker run";

    private DockerTrial() {}

    /// @param notes receives the progress, since the first build of the image may take minutes
    static Requirement of(TestedSystem system, Consumer<String> notes) {
        try {
            Path directory = Files.createTempDirectory("ordeal-doctor");
            try {
                String found =
                        startAndCut(
                                new ClusterSpec(2, directory, system)
                                        .withClocks()
                                        .withNotes(notes));
                return new Requirement(WHAT, Requirement.State.MET, found, "", "");
            } finally {
                Folders.tryToDelete(directory);
            }
        } catch (IOException | RuntimeException e) {
            return new Requirement(
                    WHAT,
                    Requirement.State.MISSING,
                    Failure.inOneLine(e),
                    "remove that cause, or use --cluster process",
                    "--cluster docker");
        }
    }

    private static String startAndCut(ClusterSpec spec) {
        EventLoop loop = new EventLoop();
        try (LiveCluster cluster = LiveClusters.create(ClusterKind.DOCKER, spec, loop)) {
            loop.runUntil(cluster.start());
            Link link = new Link(cluster.nodes().getFirst(), cluster.nodes().getLast());
            if (!carries(cluster.host(), link)) {
                throw new ClusterException(
                        "two containers on one network cannot reach each other, so a firewall may drop bridged traffic");
            }
            cluster.host().cut(Set.of(link));
            if (carries(cluster.host(), link)) {
                throw new ClusterException("the helper's cut of a link has no effect");
            }
            return cluster.host().shiftedClocks().isPresent()
                    ? "nodes start, and their helpers cut links and shift clocks"
                    : "nodes start, and their helpers cut links, but may not shift clocks";
        }
    }

    private static boolean carries(NodeHost host, Link link) {
        return ClusterException.attempt(
                "probe a link", () -> host.reaches(link, Duration.ofSeconds(3)));
    }
}
