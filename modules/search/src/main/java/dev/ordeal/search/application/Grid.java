package dev.ordeal.search.application;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.Rng;
import dev.ordeal.search.application.GridFault.Stage;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The combinations of service, kind of event and fault for tries with bursts, and whose turn it is.
public final class Grid {
    /// Of each kind, for each service. More are mostly messages or files with random names.
    private static final int MAX_SITES = 40;

    /// So many of the others are counted.
    private static final int MAX_LEFT_OUT = 1_000;

    private static final int OVERLAPS_WITH_CONNECTION_FAULTS = 3;
    private static final int MILD_PER_TRY = 16;
    private static final int FAULTS_PER_TRY = 12;
    private static final int POWER_FAILURES_PER_TRY = 8;
    private static final int LONG_FAULTS_PER_TRY = 3;
    private static final int PAIRS_PER_TRY = 6;
    private static final int OF_EACH_KIND = 6;
    private static final int PAIR_TRIES_BEFORE_POWER = 2;

    /// From this turn on, power failures get their share even if a large grid still has milder combinations.
    private static final int LATEST_TURN_OF_POWER = 16;

    private final List<Fault> allowed;
    private final Services services;
    private final Set<Site> sites = new HashSet<>();
    private final Set<Site> leftOut = new HashSet<>();

    /// The sites that showed only under faults. Their events seldom come, so they get fewer turns.
    private final Set<Site> rare = new HashSet<>();

    private final Map<Combination, Integer> timesPlanned = new LinkedHashMap<>();
    private final Set<Combination> plannedLong = new HashSet<>();

    /// The one that has waited longest for a try comes first.
    private final List<GridFault.Ending> endings =
            new ArrayList<>(List.of(GridFault.Ending.values()));

    private Calibration calibration = Calibration.ASSUMED;
    private int turns;
    private int pairTries;

    public Grid(List<Fault> allowed, Services services) {
        this.allowed = allowed;
        this.services = services;
        add(Site.EVERYWHERE, false);
        for (Service service : services.all()) {
            add(new Site(service.name(), Site.IDLE), false);
            if (service.nodes().size() > 1) {
                add(new Site(service.name(), Site.UNDER_LOAD), false);
            }
        }
    }

    /// Whether [#add] would change anything.
    public boolean lacks(Site site) {
        return !sites.contains(site)
                && !leftOut.contains(site)
                && (hasRoomFor(site) || leftOut.size() < MAX_LEFT_OUT);
    }

    public boolean has(Site site) {
        return sites.contains(site);
    }

    /// The sites that it had no room for.
    public Set<Site> leftOut() {
        return Collections.unmodifiableSet(leftOut);
    }

    private boolean hasRoomFor(Site site) {
        return sites.stream()
                        .filter(other ->
                                other.service().equals(site.service())
                                        && other.kind() == site.kind())
                        .count()
                < MAX_SITES;
    }

    public void add(Site site, boolean isRare) {
        if (!lacks(site)) {
            return;
        }
        if (!hasRoomFor(site)) {
            leftOut.add(site);
            return;
        }
        sites.add(site);
        if (isRare) {
            rare.add(site);
        }
        for (GridFault column : GridFault.values()) {
            column.at(site, allowed, services)
                    .ifPresent(fault -> timesPlanned.put(new Combination(site, column, fault), 0));
        }
    }

    /// Learns who calls, and leaves out the services that end before the load.
    public void calibrate(Calibration calibration) {
        this.calibration = calibration;
        timesPlanned
                .keySet()
                .removeIf(cell -> calibration.completed().contains(cell.site().service()));
    }

    public List<Combination> combinations() {
        return List.copyOf(timesPlanned.keySet());
    }

    /// Whether it has power failures, and their turn has not come yet.
    public boolean postponesPower() {
        return !of(Stage.POWER).isEmpty()
                && of(Stage.POWER).stream().allMatch(cell -> planned(cell) == 0);
    }

    /// The faults of the next try, each one combination or a pair; empty if the stage whose turn it is has none.
    public List<List<Combination>> takeTurn(Rng rng) {
        int turn = turns++;
        if (turn >= LATEST_TURN_OF_POWER && turn % 4 == 0 && isOpen(Stage.POWER)) {
            return powerFailures(rng);
        }
        // After the first try, the remaining mild combinations share the turns with the next stage.
        if (isOpen(Stage.MILD) && (turn % 5 == 0 || !isOpen(Stage.SINGLE))) {
            return take(queue(Stage.MILD, rng), MILD_PER_TRY);
        }
        if (isOpen(Stage.SINGLE)) {
            return singleFaults(rng);
        }
        if (pairTries < PAIR_TRIES_BEFORE_POWER && !of(Stage.SINGLE).isEmpty()) {
            return pairs(rng);
        }
        if (isOpen(Stage.POWER)) {
            return powerFailures(rng);
        }
        return switch (turn % 6) {
            case 1 -> take(queue(Stage.MILD, rng), MILD_PER_TRY);
            case 3 -> pairs(rng);
            case 5 -> powerFailures(rng);
            default -> singleFaults(rng);
        };
    }

    /// What only a crowd can show: connections that split, stall or break at any byte, and races of many requests.
    public List<List<Combination>> takeConnectionFaults(Rng rng) {
        Stream<Combination> overlaps =
                queue(Stage.MILD, rng).stream()
                        .filter(cell -> cell.column() == GridFault.OVERLAP)
                        .limit(OVERLAPS_WITH_CONNECTION_FAULTS);
        Stream<Combination> everywhere =
                combinations().stream().filter(cell -> cell.site().equals(Site.EVERYWHERE));
        return take(Stream.concat(overlaps, everywhere).toList(), Integer.MAX_VALUE);
    }

    /// For a try whose long history is too expensive to build for each kind of fault. The harsh ones come last, since they may erase it.
    List<List<Combination>> takeSomeOfEachKind(Rng rng) {
        List<Combination> taken = new ArrayList<>();
        for (Stage stage : Stage.values()) {
            List<Combination> queue = queue(stage, rng);
            for (GridFault.Ending ending : GridFault.Ending.values()) {
                boolean isMinor = stage == Stage.POWER || ending == GridFault.Ending.SHUTDOWN;
                queue.stream()
                        .filter(cell -> cell.column().ending() == ending)
                        .limit(isMinor ? OF_EACH_KIND / 3 : OF_EACH_KIND)
                        .forEach(taken::add);
            }
        }
        return take(taken, taken.size());
    }

    /// The faults of a try with very long ones. A search can afford only a few, so it goes through the promising combinations first.
    public List<List<Combination>> takeLongFaults(Rng rng) {
        List<Combination> taken =
                shuffledSingleFaults(rng).stream()
                        .filter(Combination::hasDrawnDuration)
                        .sorted(
                                Comparator.<Combination, Boolean>comparing(plannedLong::contains)
                                        .thenComparing(cell -> !isPromising(cell)))
                        .limit(LONG_FAULTS_PER_TRY)
                        .toList();
        plannedLong.addAll(taken);
        return inOrder(taken);
    }

    /// Leaves out the rare sites.
    private List<Combination> shuffledSingleFaults(Rng rng) {
        List<Combination> cells = of(Stage.SINGLE);
        cells.removeIf(cell -> rare.contains(cell.site()));
        Collections.shuffle(cells, rng.random());
        return cells;
    }

    /// A restart cures a service that an earlier fault has left stuck, and a kill cuts a slow shutdown short. So the faults of one try all
    /// end processes in the same way, and these ways take turns.
    public List<List<Combination>> singleFaults(Rng rng) {
        List<Combination> queue = queue(Stage.SINGLE, rng);
        if (queue.isEmpty()) {
            return List.of();
        }
        GridFault.Ending ending =
                queue.stream()
                        .filter(cell -> round(cell) == round(queue.getFirst()))
                        .map(cell -> cell.column().ending())
                        .min(Comparator.comparingInt(endings::indexOf))
                        .orElseThrow();
        endings.remove(ending);
        endings.add(ending);
        queue.removeIf(cell -> cell.column().ending() != ending);
        // Broken connections often crash a program, which would hide what delays alone can show.
        // They are cheap and hit other messages each time, so all later tries have them.
        boolean isFirstTry = queue.stream().allMatch(cell -> planned(cell) == 0);
        Comparator<Combination> breaksLast =
                Comparator.comparing(cell -> cell.column() == GridFault.BROKEN_CONNECTIONS);
        queue.sort(isFirstTry ? breaksLast : breaksLast.reversed());
        return take(queue, FAULTS_PER_TRY);
    }

    public List<List<Combination>> pairs(Rng rng) {
        pairTries++;
        return Stream.generate(() -> pair(rng))
                .limit(PAIRS_PER_TRY)
                .filter(pair -> !pair.isEmpty())
                .toList();
    }

    /// Often a caller restarts while a service that it needs is down, which loses what it has kept in memory for a retry.
    private List<Combination> pair(Rng rng) {
        List<Combination> cells = shuffledSingleFaults(rng);
        Optional<Combination> outage =
                cells.stream()
                        .filter(cell -> restartsCallee(cell) && cell.site().hasEvent())
                        .findFirst();
        Optional<Combination> restart =
                cells.stream()
                        .filter(cell ->
                                cell.column().restarts()
                                        && !restartsCallee(cell)
                                        && !cell.site().hasEvent())
                        .findFirst();
        return outage.isPresent()
                        && restart.isPresent()
                        && rng.percent(Weights.RESTART_IN_OUTAGE_PERCENT)
                ? List.of(outage.get(), restart.get())
                : cells.stream().limit(2).toList();
    }

    /// Of one service, so that a finding can name it. Services that write to their disk have most to lose, and come first.
    private List<List<Combination>> powerFailures(Rng rng) {
        Set<String> stateful =
                sites.stream()
                        .filter(site -> site.kind() == Site.Kind.DISK && !rare.contains(site))
                        .map(Site::service)
                        .collect(Collectors.toSet());
        List<Combination> queue = queue(Stage.POWER, rng);
        queue.sort(byUrgency().thenComparing(cell -> !stateful.contains(cell.site().service())));
        return take(
                queue.stream()
                        .filter(cell ->
                                cell.site().service().equals(queue.getFirst().site().service()))
                        .toList(),
                POWER_FAILURES_PER_TRY);
    }

    private List<List<Combination>> take(List<Combination> queue, int count) {
        List<Combination> taken = queue.stream().limit(count).toList();
        taken.forEach(cell -> timesPlanned.merge(cell, 1, Integer::sum));
        return inOrder(taken);
    }

    private List<List<Combination>> inOrder(List<Combination> cells) {
        return cells.stream()
                .sorted(
                        Comparator.comparing(this::restartsCallee)
                                .thenComparing(Combination::column))
                .map(List::of)
                .toList();
    }

    /// These come last in a try: a caller that cannot reconnect to its database would be cured by its own restart.
    private boolean restartsCallee(Combination cell) {
        return cell.column().restarts() && !calibration.callers().contains(cell.site().service());
    }

    /// Those that were planned least come first. Services take turns, so that one with many events does not keep the others waiting.
    /// The few faults that hit all services wait for no turn.
    private List<Combination> queue(Stage stage, Rng rng) {
        List<Combination> cells = of(stage);
        Collections.shuffle(cells, rng.random());
        cells.sort(byUrgency());
        Map<String, Integer> lengths = new HashMap<>();
        Map<Combination, Integer> places = new HashMap<>();
        cells.stream()
                .filter(cell -> !cell.site().equals(Site.EVERYWHERE))
                .forEach(cell ->
                        places.put(cell, lengths.merge(cell.site().service(), 1, Integer::sum)));
        cells.sort(byUrgency().thenComparingInt(cell -> places.getOrDefault(cell, 0)));
        return cells;
    }

    private Comparator<Combination> byUrgency() {
        return Comparator.comparingInt(this::round).thenComparing(cell -> !isPromising(cell));
    }

    /// Most bugs of applications lie between two calls of one request or job, or in the retry after a lost response.
    private boolean isPromising(Combination cell) {
        Site site = cell.site();
        GridFault column = cell.column();
        return !calibration.onlyReads(site)
                && switch (site.kind()) {
                    case CALL ->
                            column != GridFault.PARTITION
                                    && column != GridFault.POWER
                                    && (site.event().startsWith(Event.CALL)
                                            || calibration.callers().contains(site.service()));
                    case REPLY -> column == GridFault.LATE_MESSAGE || column == GridFault.PARTITION;
                    case IDLE ->
                            column == GridFault.FORGOTTEN_CONNECTIONS
                                    || column == GridFault.POWER
                                    || restartsCallee(cell);
                    case DISK, ANSWER -> column == GridFault.POWER;
                    case LOAD -> false;
                    case EVERYWHERE -> true;
                };
    }

    private int round(Combination cell) {
        return rare.contains(cell.site()) ? 3 * planned(cell) + 1 : planned(cell);
    }

    private int planned(Combination cell) {
        return timesPlanned.getOrDefault(cell, 0);
    }

    private boolean isOpen(Stage stage) {
        return of(stage).stream().anyMatch(cell -> round(cell) == 0);
    }

    private List<Combination> of(Stage stage) {
        return timesPlanned.keySet().stream()
                .filter(cell -> cell.column().stage == stage)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
