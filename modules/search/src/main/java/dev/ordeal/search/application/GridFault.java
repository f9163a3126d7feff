package dev.ordeal.search.application;

import static dev.ordeal.search.application.Site.Kind.ANSWER;
import static dev.ordeal.search.application.Site.Kind.CALL;
import static dev.ordeal.search.application.Site.Kind.DISK;
import static dev.ordeal.search.application.Site.Kind.EVERYWHERE;
import static dev.ordeal.search.application.Site.Kind.IDLE;
import static dev.ordeal.search.application.Site.Kind.LOAD;
import static dev.ordeal.search.application.Site.Kind.REPLY;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The columns of the [Grid], mild ones first.
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
public enum GridFault {
    /// One request is held back for a moment, so that others overtake it.
    OVERLAP(Stage.MILD, List.of("hold message", "starve thread"), CALL, DISK),
    SPLIT_WRITES(Stage.MILD, List.of("tcp split"), EVERYWHERE),
    SMALL_BUFFERS(Stage.MILD, List.of("tcp small-buffers"), EVERYWHERE),
    OUTSIDE_LOST(Stage.SINGLE, List.of("outside lost"), EVERYWHERE),
    OUTSIDE_LATE(Stage.SINGLE, List.of("outside late"), EVERYWHERE),
    OUTSIDE_429(Stage.SINGLE, List.of("outside 429"), EVERYWHERE),
    OUTSIDE_503(Stage.SINGLE, List.of("outside 503"), EVERYWHERE),
    LATE_MESSAGE(Stage.SINGLE, List.of("hold message"), CALL, REPLY),
    PARTITION(Stage.SINGLE, List.of("partition one"), CALL, REPLY, IDLE),
    /// A node keeps its callers, but loses its other peers for longer than a failover. Only episodes have it.
    CUT_FROM_PEERS(Stage.SINGLE, List.of()),
    FORGOTTEN_CONNECTIONS(Stage.SINGLE, List.of("tcp forget"), IDLE),
    PAUSE(Stage.SINGLE, List.of("pause one"), CALL, IDLE),
    BROKEN_CONNECTIONS(Stage.SINGLE, List.of("tcp break"), EVERYWHERE),
    STOP(Stage.SINGLE, List.of("stop one"), CALL, ANSWER, IDLE),
    ROLLING_STOP(Stage.SINGLE, List.of("stop rolling"), LOAD),
    KILL(Stage.SINGLE, List.of("kill one"), CALL, REPLY, ANSWER, DISK, IDLE),
    DISK_ERROR(Stage.POWER, List.of("fail call"), DISK),
    POWER(Stage.POWER, List.of("power silent", "power one"), CALL, REPLY, ANSWER, DISK, IDLE);

    enum Stage {
        MILD,
        SINGLE,
        POWER
    }

    /// How a fault ends the processes of its node.
    enum Ending {
        NONE,
        CRASH,
        SHUTDOWN
    }

    final Stage stage;
    private final List<String> faults;
    private final List<Site.Kind> sites;

    GridFault(Stage stage, List<String> faults, Site.Kind... sites) {
        this.stage = stage;
        this.faults = faults;
        this.sites = List.of(sites);
    }

    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    Ending ending() {
        return switch (this) {
            case STOP, ROLLING_STOP -> Ending.SHUTDOWN;
            case KILL, DISK_ERROR, POWER -> Ending.CRASH;
            default -> Ending.NONE;
        };
    }

    boolean restarts() {
        return ending() != Ending.NONE;
    }

    /// The partition that stands for [#CUT_FROM_PEERS]; empty if none is allowed.
    public static Optional<Fault> partitionOf(
            Service service, List<Fault> allowed, Services services) {
        return PARTITION.at(new Site(service.name(), Site.IDLE), allowed, services);
    }

    /// The first of its faults that may strike there, aimed at the service; empty if there is none.
    Optional<Fault> at(Site site, List<Fault> allowed, Services services) {
        if (!sites.contains(site.kind())) {
            return Optional.empty();
        }
        return faults.stream()
                .flatMap(text ->
                        allowed.stream()
                                .filter(fault -> (fault.text() + ":").startsWith(text + ":")))
                .filter(fault -> fault != CallFault.HOLD || site.kind() != DISK)
                .flatMap(fault -> aimed(fault, site, services).stream())
                .findFirst();
    }

    private static Optional<Fault> aimed(Fault fault, Site site, Services services) {
        if (site.kind() == EVERYWHERE || fault instanceof CallFault || !services.areNamed()) {
            return Optional.of(fault);
        }
        AtService aimed =
                fault instanceof AtService given ? given : new AtService(fault, site.service());
        List<NodeId> nodes = services.nodes();
        boolean hitsSite =
                Service.nodesNamed(site.service(), nodes)
                        .containsAll(Service.nodesNamed(aimed.service(), nodes));
        return hitsSite && aimed.canHit(nodes) ? Optional.of(aimed) : Optional.empty();
    }
}
