package dev.ordeal.nemesis.fault;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.Closest;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.DefinesFaults;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The list of faults: ours, in this order, and those of other jars.
public final class Faults {
    /// For callers that do not know yet how many nodes the run has.
    private static final Services ANY_NUMBERED = Services.numbered(9, List.of());

    private static final List<Fault> ALL = Stream.concat(ours(), others()).toList();

    private Faults() {}

    private static Stream<Fault> others() {
        return ServiceLoader.load(Fault.class).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(comparing(Fault::kind).thenComparing(Fault::variant));
    }

    private static Stream<Fault> ours() {
        List<Target> oneOrLeader = List.of(Target.ONE, Target.LEADER);
        List<Target> singleNodes = List.of(Target.ONE, Target.LEADER, Target.FOLLOWER);
        List<ClockError> errors = List.of(ClockError.values());
        return Stream.of(
                        Stream.of(Partition.Shape.values()).map(Partition::new),
                        Stream.of(Target.values()).map(Kill::new),
                        singleNodes.stream().map(Pause::new),
                        Stream.of(Target.values()).map(Power::new),
                        Stream.of(Impairment.values()).map(Network::new),
                        Stream.of(new LateDelivery()),
                        Stream.of(DiskFailure.values()).map(Disk::new),
                        errors.stream().map(error -> new Clock(error, Target.ONE)),
                        errors.stream().map(error -> new Clock(error, Target.LEADER)),
                        Stream.of(MembershipChange.values())
                                .filter(change -> change != MembershipChange.REPLACE)
                                .map(Membership::new),
                        Stream.of(new ElectionStorm()),
                        oneOrLeader.stream().map(GcPause::new),
                        Stream.of(RollingLaggard.Moment.values()).map(RollingLaggard::new),
                        Stream.of(new Replacement()),
                        Stream.of(Stop.Scope.values()).map(Stop::new),
                        Stream.of(Tcp.Effect.values()).map(Tcp::new),
                        Stream.of(new SilentPower()),
                        Stream.of(FileDamage.Kind.values()).map(FileDamage::new),
                        singleNodes.stream().map(Wipe::new))
                .flatMap(faults -> faults);
    }

    /// All faults, in the order in which users see them.
    public static List<Fault> all() {
        return ALL;
    }

    /// The faults that only the plans of a search have, beside [chores][Chore]: they need exact times, or a [Trigger].
    public static List<Fault> ofSearch() {
        return List.of(
                new Swizzle(Target.ONE),
                new Swizzle(Target.LEADER),
                CallFault.STARVE,
                CallFault.HOLD,
                CallFault.FAIL,
                CallFault.PREEMPT);
    }

    /// The faults that only this system has: those that it defines, and its chores.
    public static List<Fault> ownOf(TestedSystem system) {
        Explorable explorable = Explorable.of(system);
        List<Fault> own = new ArrayList<>();
        for (FaultDefinition definition : DefinesFaults.of(system)) {
            if (isBuiltIn(definition.name())) {
                throw new IllegalArgumentException(
                        "%s defines the fault %s, but a built-in fault has that name: rename it"
                                .formatted(system.name(), definition.name()));
            }
            own.add(DefinedFault.of(definition));
        }
        for (String name : explorable.chores()) {
            List<Service> services = system.services(system.usualNodes()).all();
            List<Service> able =
                    services.stream().filter(it -> explorable.hasChore(it.name(), name)).toList();
            if (able.size() == services.size()) {
                own.add(new Chore(name));
            } else {
                able.forEach(service -> own.add(new AtService(new Chore(name), service.name())));
            }
        }
        return own;
    }

    /// Whether `--faults` has a meaning for this word without any system.
    public static boolean isBuiltIn(String kind) {
        return kinds().contains(kind)
                || ofSearch().stream().anyMatch(fault -> fault.kind().equals(kind))
                || List.of(Chore.KIND, OutsideFault.KIND, Upgrade.KIND, "none").contains(kind);
    }

    public static List<String> kinds() {
        return ALL.stream().map(Fault::kind).distinct().toList();
    }

    /// Reads `partition,kill:leader`: kinds (all their variants) or single variants; `none` is no fault. Each fault is in the result once,
    /// in the order of the text. An [IllegalArgumentException] has all choices, in one line.
    public static List<Fault> parse(String text) {
        return parse(text, fault -> true);
    }

    /// Reads the faults for a system. If its nodes report no leader, a kind leaves out the variants that aim at the leader.
    public static List<Fault> parse(String text, TestedSystem system) {
        Services usual = system.services(system.usualNodes());
        return parse(
                text,
                fault -> system instanceof Leadership || !fault.aimsAtTheLeader(),
                usual.areNamed() ? usual : ANY_NUMBERED,
                ownOf(system));
    }

    /// A kind stands for its variants that are possible. If none is, it stands for all, and the cluster refuses them with a reason.
    public static List<Fault> parse(String text, Predicate<Fault> isPossible) {
        return parse(text, isPossible, ANY_NUMBERED);
    }

    /// The same for a system with these services. The last word may name one of them, or one of their nodes: `pause:api`, `kill:all:api`.
    public static List<Fault> parse(String text, Predicate<Fault> isPossible, Services services) {
        return parse(text, isPossible, services, List.of());
    }

    /// The same for a system with [faults of its own][#ownOf].
    ///
    /// @param ofSystem has these. Other faults in it are ignored
    public static List<Fault> parse(
            String text, Predicate<Fault> isPossible, Services services, List<Fault> ofSystem) {
        List<Fault> own = ofSystem.stream().filter(Faults::isOwn).toList();
        if (text.strip().equals("none")) {
            return List.of();
        }
        Set<Fault> faults = new LinkedHashSet<>();
        for (String item : text.split(",", -1)) {
            String typed = item.strip();
            List<String> words = List.of(typed.split("[: ]+", -1));
            List<Fault> meant = variants(words, own);
            if (meant.isEmpty()
                    && words.size() > 1
                    && (services.areNamed() || words.getLast().matches("n\\d+"))) {
                meant =
                        atService(
                                variants(words.subList(0, words.size() - 1), own),
                                words.getLast(),
                                services);
            }
            if (meant.isEmpty()) {
                String problem =
                        typed.isEmpty()
                                ? "a fault is missing in \"" + text + "\""
                                : "there is no fault \"" + typed + "\"";
                throw new IllegalArgumentException(
                        "%s; choose from %s%s, or none%s"
                                .formatted(
                                        problem,
                                        own.stream()
                                                .map(fault -> typedName(fault) + ", ")
                                                .distinct()
                                                .collect(joining()),
                                        choices(),
                                        suggestion(typed, own)));
            }
            List<Fault> possible = meant.stream().filter(isPossible).toList();
            faults.addAll(possible.isEmpty() ? meant : possible);
        }
        return List.copyOf(faults);
    }

    /// The fault with this [text][Fault#text], as plans have it.
    public static Fault named(String text) {
        return named(text, List::of);
    }

    /// The same in a plan of a system that may define faults.
    ///
    /// @param ofSystem is asked for the [system's own][#ownOf] only if the fault is not built in
    public static Fault named(String text, Supplier<List<Fault>> ofSystem) {
        List<String> words = List.of(text.strip().split("[: ]+", -1));
        Optional<Fault> sized = SizedNetwork.parse(words);
        if (sized.isPresent()) {
            return sized.get();
        }
        if (words.size() >= 3 && !words.getFirst().equals(OutsideFault.KIND)) {
            String anywhere = String.join(" ", words.subList(0, words.size() - 1));
            return new AtService(named(anywhere, ofSystem), words.getLast());
        }
        if (String.join(":", words).equals(KillForGood.NAME)) {
            return new KillForGood();
        }
        if (words.size() == 2 && words.getFirst().equals(Chore.KIND)) {
            return new Chore(words.getLast());
        }
        for (Fault fault : ofSearch()) {
            if (words.equals(List.of(fault.kind(), fault.variant()))) {
                return fault;
            }
        }
        List<Fault> own = isBuiltIn(words.getFirst()) ? List.of() : ofSystem.get();
        for (Fault fault : own) {
            // A plan keeps its target, also if the definition has another one by now.
            if (fault instanceof DefinedFault defined && defined.kind().equals(words.getFirst())) {
                for (Target target : Target.values()) {
                    if (words.equals(List.of(defined.kind(), OwnFault.word(target)))) {
                        return defined.at(target);
                    }
                }
            }
        }
        List<Fault> faults = parse(text, fault -> true, ANY_NUMBERED, own);
        if (faults.size() != 1) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a single fault such as kill:leader");
        }
        return faults.getFirst();
    }

    /// Whether its kind does not include it. So `power` means the same on every cluster, and `clock` has only errors of seconds.
    private static boolean mustBeNamed(Fault fault) {
        return fault instanceof SilentPower
                || fault.needs().contains(Control.WALL_CLOCK)
                || (fault instanceof OwnFault own && own.mustBeNamed());
    }

    /// Whether a system defines this fault, or it is one of its chores.
    public static boolean isOwn(Fault fault) {
        return fault.kind().equals(Chore.KIND) || AtService.unwrap(fault) instanceof DefinedFault;
    }

    /// How `--faults` names a fault of a system: `failover`, `chore:compact`.
    private static String typedName(Fault own) {
        Fault plain = AtService.unwrap(own);
        return plain instanceof Chore ? Chore.KIND + ":" + plain.variant() : plain.kind();
    }

    /// A chore may be named without `chore:`, unless another fault has its name.
    private static List<Fault> variants(List<String> words, List<Fault> own) {
        String typed = String.join(":", words);
        List<Fault> found = new ArrayList<>(variants(words));
        own.stream()
                .filter(fault ->
                        List.of(
                                        fault.kind(),
                                        typedName(fault),
                                        fault.kind() + ":" + fault.variant())
                                .contains(typed))
                .forEach(found::add);
        return found.isEmpty()
                ? own.stream().filter(it -> typedName(it).equals(Chore.KIND + ":" + typed)).toList()
                : found;
    }

    /// @param words a kind, and perhaps a variant
    private static List<Fault> variants(List<String> words) {
        if (words.getFirst().equals(OutsideFault.KIND)) {
            return OutsideFault.parse(words.subList(1, words.size()));
        }
        Optional<Fault> sized = SizedNetwork.parse(words);
        if (sized.isPresent()) {
            return List.of(sized.get());
        }
        if (words.getFirst().equals(Upgrade.KIND)) {
            return Upgrade.parse(words.subList(1, words.size()));
        }
        return ALL.stream()
                .filter(it ->
                        (words.equals(List.of(it.kind())) && !mustBeNamed(it))
                                || words.equals(List.of(it.kind(), it.variant())))
                .toList();
    }

    private static List<Fault> atService(List<Fault> variants, String name, Services services) {
        if (variants.isEmpty()) {
            return variants;
        }
        String kind = variants.getFirst().kind();
        if (kind.equals(Upgrade.KIND)) {
            throw new IllegalArgumentException(
                    "upgrade has the variants rolling, all and rollback, and replaces every service that has changed");
        }
        if (!services.areNamed() && !services.nodes().contains(new NodeId(name))) {
            throw new IllegalArgumentException(
                    "there is no node %s, only %s".formatted(name, services.nodes()));
        }
        if (Service.nodesNamed(name, services.nodes()).isEmpty()) {
            throw new IllegalArgumentException(
                    "\"%s\" is neither a service (%s) nor a variant of %s (%s)"
                            .formatted(
                                    name,
                                    services.all().stream()
                                            .map(Service::name)
                                            .collect(joining(", ")),
                                    kind,
                                    ALL.stream()
                                            .filter(fault -> fault.kind().equals(kind))
                                            .map(Fault::variant)
                                            .collect(joining(", "))));
        }
        List<AtService> aimed =
                variants.stream()
                        .map(fault -> new AtService(fault, name))
                        .filter(fault -> fault.canHit(services.nodes()))
                        .toList();
        if (aimed.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has too few nodes for %s".formatted(name, variants.getFirst().text()));
        }
        return List.copyOf(aimed);
    }

    private static String suggestion(String typed, List<Fault> own) {
        if (typed.startsWith("crash")) {
            return ". For a crash use kill, or power, which also loses writes without fsync";
        }
        List<String> choices = new ArrayList<>(kinds());
        ALL.forEach(fault -> choices.add(fault.kind() + ":" + fault.variant()));
        own.forEach(fault -> choices.add(typedName(fault)));
        choices.add(OutsideFault.KIND);
        choices.add(Upgrade.KIND);
        String guess = Closest.suggestion(typed, choices);
        return guess.isEmpty() ? "" : "." + guess;
    }

    /// All choices in one line: `partition (one, leader, …), kill (…), …`.
    public static String choices() {
        Map<String, List<String>> variants = new LinkedHashMap<>();
        for (Fault fault : ALL) {
            variants.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault.variant());
        }
        return variants.entrySet().stream()
                .map(kind -> kind.getKey() + " (" + String.join(", ", kind.getValue()) + ")")
                .collect(joining(", "));
    }
}
