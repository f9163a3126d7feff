package dev.ordeal.nemesis.cluster;

import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The two versions of a cluster that is upgraded, and which of them each node has. All nodes begin with the old one. Thread-safe.
public final class NodeVersions {
    public enum Version {
        OLD,
        NEW
    }

    /// What job queues in Python, Ruby and PHP log for a job whose name or arguments no longer fit. As a pattern of [LogRules].
    static final String UNFIT_JOB =
            "/TypeError.{0,200}(missing \\d+ required|unexpected keyword argument|positional arguments? but)|Received unregistered task|ArgumentError.{0,20}(wrong number of arguments|(missing|unknown) keyword)|ArgumentCountError/";

    private final TestedSystem old;
    private final TestedSystem current;
    private final int count;
    private final @Nullable Version alone;
    private final Map<NodeId, Version> installed = new ConcurrentSkipListMap<>();

    /// Pairs two versions of a system.
    ///
    /// @param count the number of nodes, if they are only numbered
    /// @param alone if not null, the same nodes are replaced, but always by this version
    public NodeVersions(
            TestedSystem old, TestedSystem current, int count, @Nullable Version alone) {
        this.old = old;
        this.current = current;
        this.count = count;
        this.alone = alone;
    }

    public TestedSystem old() {
        return old;
    }

    public TestedSystem current() {
        return current;
    }

    public TestedSystem systemOf(Version version) {
        return Objects.requireNonNullElse(alone, version) == Version.OLD ? old : current;
    }

    /// The system that describes a node now. For an [absent][#isAbsent] node, that is the other version.
    TestedSystem systemOf(NodeId node) {
        if (!isAbsent(node)) {
            return systemOf(versionOf(node));
        }
        return has(old, node) ? old : current;
    }

    /// Whether the version that is installed has no such node, because its service is added or removed.
    public boolean isAbsent(NodeId node) {
        return !has(systemOf(versionOf(node)), node);
    }

    /// Whether an old node has logged a job of the new version. A queue may give it to a new node next, so only its result counts.
    public boolean isNewJobAtOldNode(NodeFailed failure) {
        return !failure.hasEnded()
                && LogRules.pattern(UNFIT_JOB).matcher(failure.reason()).find()
                && versionOf(new NodeId(failure.node())) == Version.OLD;
    }

    public boolean isInBoth(NodeId node) {
        return has(old, node) && has(current, node);
    }

    public boolean has(TestedSystem system, NodeId node) {
        return system.services(count).nodes().contains(node);
    }

    /// The one-shot services that run before some node of a version.
    public List<FromImages.Job> jobsOf(TestedSystem system) {
        return system instanceof FromImages images
                ? system.services(count).nodes().stream()
                        .flatMap(node -> images.jobsBefore(node).stream())
                        .distinct()
                        .toList()
                : List.of();
    }

    private Version versionOf(NodeId node) {
        return installed.getOrDefault(node, Version.OLD);
    }

    public void install(NodeId node, Version version) {
        installed.put(node, version);
    }

    /// The services of both versions.
    public Services services() {
        Map<String, Service> byName = new LinkedHashMap<>();
        for (TestedSystem system : List.of(current, old)) {
            system.services(count)
                    .all()
                    .forEach(service -> byName.merge(service.name(), service, NodeVersions::union));
        }
        return new Services(List.copyOf(byName.values()));
    }

    private static Service union(Service one, Service other) {
        return new Service(
                one.name(),
                Stream.concat(one.nodes().stream(), other.nodes().stream()).distinct().toList(),
                Stream.concat(one.ports().stream(), other.ports().stream()).distinct().toList());
    }
}
