package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.DataFiles;
import dev.ordeal.nemesis.system.DescribedInJava;
import dev.ordeal.nemesis.system.DurableFiles;
import dev.ordeal.nemesis.system.ElectionTimeouts;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.RepeatedRequests;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Which controls a live cluster offers. They depend on the tested system and on what runs the nodes.
record LiveControls(TestedSystem system, NodeHost host) {
    /// Advises the cluster `virtual`, because the cluster `sim` runs only systems that are written for it.
    private static final String OR_SIMULATE = ", or simulate the cluster with --cluster virtual";

    private static final String OF_COMPOSE_FILES =
            "list them under compose.data_files in ordeal.yaml";
    private static final String OR_REPEAT_DATAGRAMS =
            ". To repeat the datagrams between them, write  ";

    /// Why a control is missing, and what to do instead; empty if it is there.
    Optional<String> whyMissing(Control control) {
        if (host.impairments().contains(control)) {
            return host.whyNot(Control.CUT);
        }
        return switch (control) {
            case CUT, KILL, STOP, PAUSE -> host.whyNot(control);
            case DELAY -> flap("this cluster cannot delay traffic", "process" + OR_SIMULATE);
            case LOSE -> flap("this cluster cannot drop individual packets", "netns" + OR_SIMULATE);
            case REORDER -> flap("this cluster cannot reorder packets", "netns" + OR_SIMULATE);
            case THROTTLE -> flap("this cluster cannot limit bandwidth", "netns");
            case RESET ->
                    flap(
                            "this cluster cannot reset connections in the middle of a request",
                            "virtual");
            case DELAY_MESSAGES ->
                    Optional.of(
                            "only a simulated network can make single messages late, so use network:slow, or --cluster virtual");
            case REPEAT ->
                    lacking(
                                    RepeatedRequests.class,
                                    "promise to deduplicate requests that are older than a client's latest")
                            .map(why ->
                                    host.messages().isPresent()
                                            ? why
                                                    + OR_REPEAT_DATAGRAMS
                                                    + DescribedInJava.formatTolerance(
                                                            system, "network:duplicate", true)
                                            : why);
            case POWER, FILL_DISK, SLOW_DISK, FAIL_SYNC ->
                    host.whyNoDisks().map(why -> why + ", so use kill" + OR_SIMULATE);
            case DAMAGE_DISK ->
                    lacking(DurableFiles.class, "promise to notice damaged files")
                            .map(why -> why + ", so use file:flip");
            case DAMAGE_FILES -> whyNoDataFiles();
            case CLOCK, WALL_CLOCK -> host.whyNot(Control.CLOCK);
            case REPLACE_DISK ->
                    Optional.of(
                                    "Ordeal wipes only the directory {data} of nodes that it starts with start, and not attached nodes or the volumes of a compose project")
                            .filter(why ->
                                    system instanceof Attached || system instanceof FromImages);
            case STEPS -> Optional.empty();
            case NO_ROUTE ->
                    Optional.of(
                            "this cluster cannot change the routes of its nodes, so use partition:one, or --cluster netns");
            case MEMBERSHIP -> whyNoChange(this::whyNoRemoval);
            case TRANSFER -> whyNoChange(Membership::whyNoTransfer);
            case DEMOTION -> whyNoChange(this::whyNoLearners);
            case ELECTION_TIMEOUT ->
                    lacking(ElectionTimeouts.class, "let their election timeouts be set");

            case BREAKPOINT ->
                    Optional.of("only --cluster virtual can hold a node in a system call")
                            .filter(why -> host.supervisor().isEmpty());
            case PREEMPT ->
                    Optional.of("only --cluster virtual can preempt a thread")
                            .filter(why -> host.supervisor().isEmpty());
            case OUTSIDE ->
                    Optional.of(
                                    system.name()
                                            + " has no outside services: describe them under outside in ordeal.yaml")
                            .filter(why -> CallsOutside.of(system).isEmpty());
            case TCP ->
                    Optional.of(
                                    "the host kernel manages the connections of real nodes, so use --cluster virtual")
                            .filter(why -> host.tcp().isEmpty());
            case CHORE ->
                    Optional.of(system.name() + " names no chores")
                            .filter(why -> Explorable.of(system).chores().isEmpty());
            case LEADER -> lacking(Leadership.class, "say which of them leads");
        };
    }

    /// Why one kind of change of the members or the leader is impossible; empty if it is possible.
    ///
    /// @param whyNot asks a system that has an API for its members
    private Optional<String> whyNoChange(Function<Membership, Optional<String>> whyNot) {
        return system instanceof Membership membership
                ? whyNot.apply(membership)
                : lacking(
                        Membership.class,
                        system instanceof DescribedInJava
                                ? "have an API for it that Ordeal knows; add leader(…) to its TestServer, and members(…) or transferLeadership(…)"
                                : "have an API for it that Ordeal knows; in ordeal.yaml, describe it under members");
    }

    private Optional<String> whyNoRemoval(Membership membership) {
        return membership.rejoinsWithData()
                ? membership.whyNoRemoval()
                : membership.whyNoRemoval().or(() -> whyMissing(Control.REPLACE_DISK));
    }

    private Optional<String> whyNoLearners(Membership membership) {
        return membership
                .whyNoDemotion()
                .flatMap(why ->
                        membership.addsLearners() ? whyNoRemoval(membership) : Optional.of(why));
    }

    private Optional<String> whyNoDataFiles() {
        if (system instanceof Attached attached && !attached.removesItsNodes()) {
            return Optional.of(
                    "Ordeal damages only the files of nodes that it starts itself, and not those of attached nodes");
        }
        boolean namesFiles =
                system.services(system.usualNodes()).nodes().stream()
                        .anyMatch(node -> !DataFiles.of(system, node).isEmpty());
        String remedy =
                switch (system) {
                    case DescribedInJava ignored -> "add dataFiles(…) to its TestServer";
                    case Attached ignored -> OF_COMPOSE_FILES;
                    case FromImages ignored -> OF_COMPOSE_FILES;
                    default ->
                            "list them under data_files in ordeal.yaml, or implement DataFiles in its adapter";
                };
        return namesFiles
                ? Optional.empty()
                : Optional.of(system.name() + " names no files that may be damaged: " + remedy);
    }

    private Optional<String> lacking(Class<?> facet, String what) {
        String words =
                facet.getSimpleName()
                        .replaceAll("([a-z])([A-Z])", "$1 $2")
                        .toLowerCase(Locale.ROOT);
        return facet.isInstance(system)
                ? Optional.empty()
                : Optional.of(
                        "%s has no %s: its nodes do not %s".formatted(system.name(), words, what));
    }

    private static Optional<String> flap(String why, String cluster) {
        return Optional.of(why + ", so use network:flapping, or --cluster " + cluster);
    }
}
