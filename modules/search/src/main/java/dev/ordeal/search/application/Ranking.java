package dev.ordeal.search.application;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.trace.Role;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lists all experiments for a [Profile], and decides which of them belong to the first pass.
final class Ranking {
    enum Rank {
        /// A fault at a commit, at a write outside a transaction, at a publish or at an fsync.
        FIRST,
        SECOND,
        /// The last of the first pass. Mostly another operation or occurrence for an event that came before.
        THIRD,
        LATER
    }

    /// Of the equal events of one request, so many are in the first pass. Calls that are decoded have a higher limit.
    private static final int OCCURRENCES = 3;

    private static final int NODES_OF_FAILOVERS = 3;
    private static final int RIVALS_OF_LEASE = 3;

    private final Profile profile;
    private final List<String> kinds;
    private final List<Fault> allowed;
    private final Services services;
    private final Set<List<?>> seen = new HashSet<>();
    private final Map<String, List<String>> rivals = new HashMap<>();

    Ranking(Profile profile, List<String> kinds, List<Fault> allowed, Services services) {
        this.profile = profile;
        this.kinds = kinds;
        this.allowed = allowed;
        this.services = services;
    }

    /// Call it once.
    Map<Experiment, Rank> all(Calibration calibration) {
        Map<Experiment, Rank> ranks = new LinkedHashMap<>();
        ranks.putAll(at(timed(Site.EVERYWHERE)));
        profile.points().forEach(point -> ranks.putAll(at(point)));
        for (Service service : services.all()) {
            if (!calibration.completed().contains(service.name())) {
                ranks.putAll(at(timed(new Site(service.name(), Site.IDLE))));
                ranks.putAll(failovers(service, calibration));
                if (service.nodes().size() > 1) {
                    ranks.putAll(at(timed(new Site(service.name(), Site.UNDER_LOAD))));
                }
            }
        }
        return ranks;
    }

    /// Those for a site that the survey has not seen.
    Map<Experiment, Rank> atNew(Site site) {
        return at(EventPoint.of(site, profile.busiestAt(site.service(), kinds), Role.INCIDENTAL));
    }

    private EventPoint timed(Site site) {
        String kind = profile.busiestAt(site.service(), kinds);
        if (site.equals(Site.EVERYWHERE)) {
            // Only a kind that calls an outside service can meet its faults.
            kind =
                    profile.points().stream()
                            .filter(point -> callsOutside(point) && !point.needsNewClient())
                            .map(EventPoint::operation)
                            .findFirst()
                            .orElse(kind);
        }
        return EventPoint.of(site, kind, Role.NO_EVENT);
    }

    private static boolean callsOutside(EventPoint point) {
        return point.site().kind() == Site.Kind.CALL
                && point.peer().isEmpty()
                && point.role().isEffect();
    }

    private Map<Experiment, Rank> at(EventPoint point) {
        Map<Experiment, Rank> ranks = new LinkedHashMap<>();
        for (GridFault column : GridFault.values()) {
            column.at(point.site(), allowed, services)
                    .ifPresent(fault -> {
                        Rank rank = rank(point, column);
                        // A crash matters once a call has had its effect, and all else before. A
                        // reply is sent after the effect.
                        boolean isAfter =
                                column.restarts()
                                        && column != GridFault.DISK_ERROR
                                        && point.site().hasEvent()
                                        && !point.isReply();
                        ranks.put(
                                new Experiment(
                                        point, column, fault, isAfter, point.operation(), ""),
                                rank);
                        if (column == GridFault.KILL && isAfter && point.followsPoll()) {
                            ranks.put(
                                    new Experiment(
                                            point, column, fault, false, point.operation(), ""),
                                    Rank.SECOND);
                        }
                        secondKinds(point, column)
                                .forEach(kind ->
                                        ranks.put(
                                                new Experiment(
                                                        point, column, fault, false, kind, ""),
                                                rank == Rank.LATER || column == GridFault.PAUSE
                                                        ? rank
                                                        : Rank.THIRD));
                    });
        }
        return ranks;
    }

    /// The kinds beside the point's own that get an experiment as the second request.
    private List<String> secondKinds(EventPoint point, GridFault column) {
        if (point.needsNewClient()) {
            return List.of();
        }
        if (column == GridFault.OVERLAP && point.role().changesData()) {
            return rivalsOf(point);
        }
        return column == GridFault.PAUSE && followsFirstWrite(point)
                ? rivalsOf(point).stream().limit(RIVALS_OF_LEASE).toList()
                : List.of();
    }

    /// Whether it is the next call of its service after the first write of its request. If that write has taken a lease, a pause here
    /// lets the lease expire while its holder is at work.
    private boolean followsFirstWrite(EventPoint point) {
        return profile.pointsOf(point.operation()).stream()
                .filter(own ->
                        own.service().equals(point.service())
                                && own.site().kind() == Site.Kind.CALL
                                && !own.isReply())
                .dropWhile(own -> own.role() != Role.WRITE && own.role() != Role.COMMIT)
                .skip(1)
                .findFirst()
                .filter(point::equals)
                .isPresent();
    }

    /// The other kinds that change something which the operation of this point uses.
    private List<String> rivalsOf(EventPoint point) {
        return rivals.computeIfAbsent(
                point.operation(),
                own ->
                        kinds.stream()
                                .filter(kind -> !kind.equals(own) && affects(kind, own))
                                .toList());
    }

    private boolean affects(String writer, String user) {
        List<EventPoint> used = profile.pointsOf(user);
        return profile.pointsOf(writer).stream()
                // The files of a database say nothing about what a request uses.
                .filter(point -> !profile.isDecodedServer(point.service()))
                .anyMatch(point -> used.stream().anyMatch(point::affects));
    }

    private boolean isInLongSeries(EventPoint point) {
        return point.nth() > ProfileReader.FIRST_OCCURRENCES
                && profile.pointsOf(point.operation()).stream()
                        .anyMatch(later ->
                                later.site().equals(point.site()) && later.nth() > point.nth());
    }

    /// Cuts a primary off from all but its callers. Without a known primary, it cuts off each node that has other peers.
    private Map<Experiment, Rank> failovers(Service service, Calibration calibration) {
        Optional<Primary> primary = calibration.primaryAmong(service.nodes());
        Site site = new Site(service.name(), Site.UNDER_LOAD);
        EventPoint point =
                primary.map(role ->
                                EventPoint.of(
                                        site,
                                        profile.busiestAt(service.name(), role.operations()),
                                        Role.NO_EVENT))
                        .orElseGet(() -> timed(site));
        List<String> callers = profile.callers().get(service.name());
        boolean hasOtherPeers =
                callers != null
                        && !callers.containsAll(
                                profile.peers().getOrDefault(service.name(), List.of()));
        List<String> nodes =
                primary.map(role -> List.of(role.node()))
                        .orElseGet(() ->
                                service.nodes().stream()
                                        .limit(hasOtherPeers ? NODES_OF_FAILOVERS : 0)
                                        .map(NodeId::name)
                                        .toList());
        Rank rank =
                primary.isPresent() || profile.holdsData(service.name()) ? Rank.FIRST : Rank.THIRD;
        Map<Experiment, Rank> ranks = new LinkedHashMap<>();
        GridFault.partitionOf(service, allowed, services)
                .ifPresent(partition ->
                        nodes.forEach(node ->
                                ranks.put(
                                        new Experiment(
                                                point,
                                                GridFault.CUT_FROM_PEERS,
                                                partition,
                                                false,
                                                point.operation(),
                                                node),
                                        rank)));
        return ranks;
    }

    private Rank rank(EventPoint point, GridFault column) {
        if (point.role() == Role.INCIDENTAL
                || isInLongSeries(point)
                || (point.nth() > OCCURRENCES
                        && (point.site().isAmbiguous() || point.site().kind() == Site.Kind.DISK))) {
            return Rank.LATER;
        }
        Rank rank =
                switch (point.site().kind()) {
                    case CALL, REPLY ->
                            point.isReply() ? atReply(point, column) : atCall(point, column);
                    case ANSWER -> atAnswer(point, column);
                    case DISK -> onDisk(point, column);
                    case IDLE -> whileIdle(point.service(), column);
                    case LOAD, EVERYWHERE -> Rank.FIRST;
                };
        return rank == Rank.LATER || isFirst("ranked", point.site(), column) ? rank : Rank.THIRD;
    }

    private Rank atCall(EventPoint point, GridFault column) {
        Role role = point.role();
        if (!role.isEffect() && column == GridFault.PAUSE) {
            return onlyIf(followsFirstWrite(point), Rank.SECOND);
        }
        if (!role.isEffect()) {
            // Requests only race if one overtakes the other between a read and a write, so a hold
            // at the write stands for most reads.
            return onlyIf(
                    column == GridFault.OVERLAP
                            && (role == Role.LATER_IN_TRANSACTION || isFirst(point.site())),
                    Rank.THIRD);
        }
        return switch (column) {
            case OVERLAP, KILL, PAUSE -> Rank.FIRST;
            case PARTITION -> Rank.SECOND;
            case LATE_MESSAGE -> onlyIf(role != Role.FIRST_IN_TRANSACTION, Rank.THIRD);
            case STOP -> onlyIf(isFirst(column, point.service(), point.peer()), Rank.SECOND);
            // For a caller, it differs from a kill only in the connections that stay open. Its
            // server loses power at the reply.
            case POWER ->
                    onlyIf(
                            callsOutside(point)
                                    || isFirst(
                                            column,
                                            point.service(),
                                            role == Role.FIRST_IN_TRANSACTION),
                            Rank.SECOND);
            default -> Rank.LATER;
        };
    }

    private Rank atReply(EventPoint point, GridFault column) {
        if (!point.role().isEffect()) {
            return onlyIf(
                    column == GridFault.LATE_MESSAGE
                            && point.role() == Role.READ
                            && isFirst("late read", point.service(), point.peer()),
                    Rank.THIRD);
        }
        return switch (column) {
            case LATE_MESSAGE, PARTITION -> Rank.FIRST;
            // For a service without data, this is the state after its last call.
            case KILL, POWER -> onlyIf(profile.holdsData(point.service()), Rank.FIRST);
            default -> Rank.LATER;
        };
    }

    private Rank atAnswer(EventPoint point, GridFault column) {
        boolean hasWritten =
                profile.pointsOf(point.operation()).stream()
                        .anyMatch(own -> own.role().changesData());
        if (column == GridFault.POWER || profile.hasFiles(point.service())) {
            return onlyIf(profile.hasFiles(point.service()) && hasWritten, Rank.FIRST);
        }
        return onlyIf(hasWritten && isFirst(column, point.site()), Rank.SECOND);
    }

    private Rank onDisk(EventPoint point, GridFault column) {
        if (profile.isDecodedServer(point.service()) && !isFirst(column, point.site())) {
            return Rank.LATER;
        }
        return point.role() == Role.SYNC ? Rank.FIRST : Rank.SECOND;
    }

    private Rank whileIdle(String service, GridFault column) {
        return switch (column) {
            case FORGOTTEN_CONNECTIONS -> Rank.FIRST;
            case KILL -> profile.holdsData(service) ? Rank.FIRST : Rank.SECOND;
            case POWER -> onlyIf(profile.holdsData(service), Rank.FIRST);
            case STOP ->
                    onlyIf(
                            profile.holdsData(service)
                                    || profile.points().stream()
                                            .noneMatch(point ->
                                                    point.service().equals(service)
                                                            && point.role().isEffect()),
                            Rank.SECOND);
            default -> Rank.SECOND;
        };
    }

    private static Rank onlyIf(boolean isInFirstPass, Rank rank) {
        return isInFirstPass ? rank : Rank.LATER;
    }

    /// Whether it is asked for these for the first time.
    private boolean isFirst(Object... parts) {
        return seen.add(List.of(parts));
    }
}
