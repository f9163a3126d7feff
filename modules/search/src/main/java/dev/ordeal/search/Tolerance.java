package dev.ordeal.search;

import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.LateDelivery;
import dev.ordeal.nemesis.fault.Network;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Pause;
import dev.ordeal.nemesis.fault.Power;
import dev.ordeal.nemesis.fault.SilentPower;
import dev.ordeal.nemesis.fault.Stop;
import dev.ordeal.nemesis.fault.Swizzle;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.nemesis.fault.Tcp;
import dev.ordeal.nemesis.system.DefinesFaults;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.LiveClusters;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The faults that a system claims to bear, so that a violation under them is its own fault.
public final class Tolerance {
    /// Crashes, delays and reported errors. Wrong clocks and full or damaged disks need the system's word. Only a system that
    /// describes how its members change can have `membership`.
    private static final Set<String> USUAL =
            Set.of(
                    "partition",
                    "swizzle",
                    "kill",
                    "pause",
                    "power",
                    "network",
                    "disk:slow",
                    "starve",
                    "preempt",
                    "hold",
                    OutsideFault.KIND,
                    "fail",
                    "chore",
                    "membership",
                    "stop",
                    "tcp");

    private Tolerance() {}

    /// Those that the system of a run bears, and that its cluster can inject.
    public static List<Fault> faults(RunSpec spec) {
        TestedSystem system = system(spec);
        List<Fault> candidates =
                Stream.concat(Faults.all().stream(), ofSearch(spec))
                        .filter(fault -> !isForApplications(fault) || isAskedFor(system, fault))
                        .filter(fault -> spec.nodes() > 1 || !(fault instanceof Partition))
                        .filter(fault -> !isRedundant(fault))
                        .flatMap(fault -> borne(system, fault))
                        .toList();
        return LiveClusters.possible(spec.cluster(), system, candidates);
    }

    /// The tolerated faults that a search of an application has in addition to [#faults].
    public static List<Fault> ofApplications(RunSpec spec) {
        TestedSystem system = system(spec);
        return LiveClusters.possible(
                spec.cluster(),
                system,
                Faults.all().stream()
                        .filter(fault -> isForApplications(fault) && !isAskedFor(system, fault))
                        .flatMap(fault -> borne(system, fault))
                        .toList());
    }

    /// Whether a search has a fault only if it is named, because it adds nothing: `partition:one` cuts off followers too.
    public static boolean isRedundant(Fault fault) {
        return fault.equals(new Partition(Partition.Shape.FOLLOWER));
    }

    private static boolean isForApplications(Fault fault) {
        return fault instanceof Stop || fault instanceof Tcp || fault instanceof SilentPower;
    }

    /// Whether the system turns a fault on by naming it or its kind under `tolerates`.
    public static boolean isAskedFor(TestedSystem system, Fault fault) {
        Map<String, Boolean> tolerates = Explorable.of(system).tolerates();
        return tolerates.getOrDefault(names(fault).getFirst(), false)
                || (!(fault instanceof SilentPower) && tolerates.getOrDefault(fault.kind(), false));
    }

    /// Reads `--faults`, which can also name those that only a search has.
    ///
    /// @throws IllegalArgumentException with a message for the user
    public static List<Fault> parse(String text, RunSpec spec) {
        Set<Fault> faults = new LinkedHashSet<>();
        for (String item : text.split(",", -1)) {
            TestedSystem system = system(spec);
            List<Fault> meant =
                    ofSearch(spec)
                            .filter(fault -> names(fault).contains(item.strip()))
                            .flatMap(fault ->
                                    fault instanceof Chore
                                            ? borne(system, fault)
                                            : Stream.of(fault))
                            .toList();
            meant = meant.isEmpty() ? Faults.parse(item, system) : meant;
            List<Fault> possible = LiveClusters.possible(spec.cluster(), system, meant);
            faults.addAll(possible.isEmpty() ? meant : possible);
        }
        return List.copyOf(faults);
    }

    private static TestedSystem system(RunSpec spec) {
        return spec.cluster().running(Systems.named(spec.system()).orElseThrow());
    }

    public static boolean bearsCrashInFirstStart(TestedSystem system) {
        return Explorable.of(system).tolerates().getOrDefault(Explorable.FIRST_START, true);
    }

    private static Stream<Fault> ofSearch(RunSpec spec) {
        Explorable system = Explorable.of(system(spec));
        return Stream.<Stream<? extends Fault>>of(
                        Faults.ofSearch().stream(),
                        OutsideFault.all().stream(),
                        system.chores().stream()
                                .filter(chore -> !system.spoils(chore, spec.workload().name()))
                                .map(Chore::new),
                        DefinesFaults.of(system(spec)).stream().map(DefinedFault::of))
                .flatMap(faults -> faults);
    }

    /// The fault itself if all services bear it; otherwise it is aimed at those that do.
    private static Stream<Fault> borne(TestedSystem system, Fault fault) {
        if (fault instanceof OutsideFault) {
            return bears(system, fault, "") ? Stream.of(fault) : Stream.empty();
        }
        Services services = system.services(system.usualNodes());
        List<String> bearing =
                services.all().stream()
                        .map(Service::name)
                        .filter(service -> bears(system, fault, service))
                        .toList();
        if (bearing.size() == services.all().size()) {
            return Stream.of(fault);
        }
        return bearing.stream()
                .map(service -> new AtService(fault, service))
                .filter(aimed -> !(fault instanceof CallFault) && aimed.canHit(services.nodes()))
                .map(Fault.class::cast);
    }

    private static boolean bears(TestedSystem system, Fault fault, String service) {
        if (fault instanceof Chore(var chore) && !Explorable.of(system).hasChore(service, chore)) {
            return false;
        }
        Map<String, Boolean> said = Explorable.of(system).tolerates();
        for (String name :
                List.of(fault.kind() + ":" + service, names(fault).getFirst(), fault.kind())) {
            Boolean word = said.get(name);
            // Tolerating clock faults does not include the variants that must be named.
            boolean isMeant =
                    !fault.needs().contains(Control.WALL_CLOCK)
                            || name.equals(names(fault).getFirst());
            if (word != null && (isMeant || !word)) {
                return word;
            }
        }
        return (fault instanceof DefinedFault || names(fault).stream().anyMatch(USUAL::contains))
                && !(fault instanceof Power && system.lateSync().isPresent())
                && parts(fault).stream().allMatch(part -> bears(system, part, service));
    }

    /// Whoever does not bear one of these does not bear the fault.
    private static List<Fault> parts(Fault fault) {
        Fault partition = new Partition(Partition.Shape.ONE);
        Fault pause = new Pause(Target.ONE);
        return switch (fault) {
            case Power power -> List.of(new Kill(power.target()));
            case SilentPower silent -> List.of(new Power(Target.ONE));
            case Tcp(var effect) ->
                    switch (effect) {
                        case SPLIT, SMALL_BUFFERS -> List.of();
                        case BREAK, FORGET -> List.of(new Network(Impairment.RESET));
                    };
            case Stop stop -> List.of(new Kill(stop.target()));
            case Swizzle swizzle -> List.of(partition, pause);
            case Network network
                    when network.impairment() == Impairment.FLAPPING
                            || network.impairment() == Impairment.LOSSY ->
                    List.of(partition);
            case LateDelivery late -> List.of(partition);
            case CallFault call ->
                    switch (call) {
                        case STARVE -> List.of(pause);
                        case PREEMPT -> List.of(CallFault.STARVE);
                        case HOLD -> List.of(partition);
                        case FAIL -> List.of(new Power(Target.ONE));
                    };
            default -> List.of();
        };
    }

    private static List<String> names(Fault fault) {
        return List.of(fault.kind() + ":" + fault.variant(), fault.kind());
    }
}
