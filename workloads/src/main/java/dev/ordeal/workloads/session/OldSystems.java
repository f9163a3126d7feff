package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.cluster.upgrades.ReplacedServices;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.BuiltFromSources;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.OldVersion;
import dev.ordeal.workloads.plan.OldVersion.Kind;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds the system that an [OldVersion] names. Its methods throw an [OldVersionException] if that cannot be had.
public final class OldSystems {
    /// Only [#prepare] uses it, which never runs inside a simulation.
    private static final Set<String> PREPARED = new HashSet<>();

    private OldSystems() {}

    /// Reads the value of `--upgrade-from`. A branch becomes the commit that it has now.
    public static OldVersion pin(String typed, RunSpec spec) {
        TestedSystem system = Systems.named(spec.system()).orElseThrow();
        Path description = RunOrigin.descriptionOf(spec).orElse(null);
        if (description != null && RunOrigin.isDescription(typed)) {
            return new OldVersion(
                    Kind.DESCRIPTION,
                    Objects.requireNonNull(description.getParent())
                            .relativize(Path.of(typed).toAbsolutePath().normalize())
                            .toString());
        }
        if (description == null && !(system instanceof BuiltFromSources)) {
            return new OldVersion(Kind.RELEASE, typed);
        }
        // A suite with a whole id can be read without the repository. Only that campaign fails
        // then.
        if (typed.matches("[0-9a-f]{40}")) {
            return new OldVersion(Kind.REVISION, typed);
        }
        try {
            return new OldVersion(
                    Kind.REVISION,
                    Checkout.commitOf(Checkout.rootAbove(realSourcesOf(spec, system)), typed));
        } catch (IOException e) {
            throw new OldVersionException(e);
        }
    }

    /// Checks out, builds or downloads the old version of a run, if it upgrades. A process does that only once.
    public static synchronized void prepare(RunSpec spec, Consumer<String> notes) {
        OldVersion version = spec.upgradeFrom();
        if (version == null || Upgrade.among(spec.faults()).isEmpty()) {
            return;
        }
        String request = List.of(spec.system(), spec.cluster(), version.name()).toString();
        if (PREPARED.contains(request)) {
            return;
        }
        UserCache.markInUse();
        SystemSecrets.register(spec.system());
        TestedSystem current = spec.cluster().running(Systems.named(spec.system()).orElseThrow());
        Consumer<String> ofOld =
                note -> notes.accept("old version " + version.label() + ": " + note);
        try {
            if (version.kind() == Kind.REVISION) {
                checkOut(spec, current, ofOld);
            }
            TestedSystem described = named(spec, current);
            SystemSecrets.register(described.configuration());
            TestedSystem old = spec.cluster().running(described);
            requireSameClients(old, current, spec.nodes());
            if (old instanceof FromImages images) {
                images.prepareImages(ofOld);
            } else if (spec.cluster() != RunSpec.ClusterKind.DOCKER) {
                requireInstalled(old, version);
            }
        } catch (IOException | ClusterException | InvalidSystemException e) {
            throw e instanceof OldVersionException missing ? missing : new OldVersionException(e);
        }
        PREPARED.add(request);
    }

    /// Whether the old version is a revision from which the working tree differs at most in documents. It builds nothing.
    public static boolean hasSameSources(RunSpec spec) {
        if (Objects.requireNonNull(spec.upgradeFrom()).kind() != Kind.REVISION) {
            return false;
        }
        try {
            return checkoutOf(spec, realSourcesOf(spec, Systems.named(spec.system()).orElseThrow()))
                    .differsOnlyInDocuments();
        } catch (IOException e) {
            throw new OldVersionException(e);
        }
    }

    /// Which services the upgrade of a [prepared][#prepare] run replaces. It builds today's images.
    public static ReplacedServices replacedServices(RunSpec spec, Consumer<String> notes) {
        TestedSystem current =
                LiveClusters.configured(Systems.named(spec.system()).orElseThrow(), spec);
        if (current instanceof FromImages images) {
            images.prepareImages(notes);
        }
        return ReplacedServices.of(
                LiveClusters.versions(spec, current), spec.cluster() == RunSpec.ClusterKind.DOCKER);
    }

    private static void checkOut(RunSpec spec, TestedSystem current, Consumer<String> notes)
            throws IOException {
        Path sources = realSourcesOf(spec, current);
        Checkout checkout = checkoutOf(spec, sources);
        checkout.create();
        if (current instanceof BuiltFromSources built) {
            built.build(checkout.pathOf(sources), notes);
            return;
        }
        if (!checkout.hasCommitted(sources)) {
            notes.accept("it has no " + sources.getFileName() + ", and gets today's");
            checkout.takeOver(sources);
        }
        checkout.takeOver(sources.resolveSibling(".env"));
        if (current instanceof FromImages images) {
            addUntrackedFiles(checkout, images);
        }
    }

    private static void addUntrackedFiles(Checkout checkout, FromImages today) throws IOException {
        for (Path archive : today.archives()) {
            checkout.linkIfMissing(withRealDirectory(archive));
        }
        for (Path definition : today.definitions()) {
            Path file = withRealDirectory(definition);
            if (file.startsWith(checkout.root())) {
                checkout.takeOver(file.resolveSibling(".env"));
                if (!checkout.isTrackedToday(file)) {
                    checkout.takeOver(file);
                }
            }
        }
    }

    private static void requireInstalled(TestedSystem old, OldVersion version) throws IOException {
        Optional<String> why = old.whyNotInstalled();
        if (why.isPresent()) {
            throw new IOException(
                    why.get()
                            + (version.kind() == Kind.REVISION
                                    ? ". Ordeal builds only images: build that revision in another directory, and name its ordeal.yaml"
                                    : ""));
        }
        LiveCluster.download(old);
    }

    /// The clients are those of the new description, and stay with their nodes.
    private static void requireSameClients(TestedSystem old, TestedSystem current, int nodes)
            throws IOException {
        if (old instanceof Attached
                || (old instanceof FromImages) != (current instanceof FromImages)) {
            throw new IOException("only one of the two descriptions has the key compose or attach");
        }
        List<NodeId> before = old.services(nodes).clientNodes();
        List<NodeId> after = current.services(nodes).clientNodes();
        if (!before.equals(after)) {
            throw new IOException(
                    "its clients call %s, and today's call %s, but an upgrade needs the same nodes there"
                            .formatted(before, after));
        }
        for (TestedSystem.Port port : old.ports()) {
            if (!current.ports().contains(port)
                    && current.ports().stream()
                            .anyMatch(today -> today.name().equals(port.name()))) {
                throw new IOException(
                        "its %s port is %s, but an upgrade needs the same number in both versions"
                                .formatted(port.name(), port.number()));
            }
        }
    }

    /// The old version of a run that has been [prepared][#prepare], perhaps by another process.
    static TestedSystem named(RunSpec spec, TestedSystem current) {
        OldVersion version = Objects.requireNonNull(spec.upgradeFrom());
        return switch (version.kind()) {
            case RELEASE ->
                    named(
                            current.name()
                                    + Systems.VERSION
                                    + version.name()
                                    + spec.system().replaceFirst("^[^" + Systems.MODE + "]*", ""));
            case DESCRIPTION ->
                    named(
                            sourcesOf(spec, current)
                                    .resolveSibling(version.name())
                                    .normalize()
                                    .toString());
            case REVISION -> {
                Path sources = realSourcesOf(spec, current);
                Path old = checkoutOf(spec, sources).pathOf(sources);
                yield current instanceof BuiltFromSources built
                        ? built.builtIn(old)
                        : named(old.toString());
            }
        };
    }

    private static TestedSystem named(String name) {
        if (RunOrigin.isDescription(name) && !DescriptionFiles.exists(Path.of(name))) {
            throw new OldVersionException("there is no file " + name);
        }
        return Systems.named(name)
                .orElseThrow(() -> new OldVersionException("there is no system " + name));
    }

    private static Checkout checkoutOf(RunSpec spec, Path sources) {
        return new Checkout(
                Checkout.rootAbove(sources), Objects.requireNonNull(spec.upgradeFrom()).name());
    }

    private static Path realSourcesOf(RunSpec spec, TestedSystem system) {
        return withRealDirectory(sourcesOf(spec, system));
    }

    /// Git knows a file only by a path without links to directories.
    private static Path withRealDirectory(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        try {
            return Files.isDirectory(absolute)
                    ? absolute.toRealPath()
                    : Objects.requireNonNull(absolute.getParent())
                            .toRealPath()
                            .resolve(absolute.getFileName());
        } catch (IOException e) {
            return absolute; // An optional file may be in a directory that does not exist.
        }
    }

    /// Its description, or the directory in which it is built.
    private static Path sourcesOf(RunSpec spec, TestedSystem system) {
        return system instanceof BuiltFromSources built
                ? built.sources()
                : RunOrigin.descriptionOf(spec)
                        .orElseThrow(() ->
                                new OldVersionException(system.name() + " has no description"));
    }
}
