package dev.ordeal.descriptions.yaml;

import static dev.ordeal.nemesis.system.LogInvariant.Rule.APPLIED;
import static dev.ordeal.nemesis.system.LogInvariant.Rule.APPLIED_ONCE;
import static dev.ordeal.nemesis.system.LogInvariant.Rule.NEVER_FALLS;
import static dev.ordeal.nemesis.system.LogInvariant.Rule.ONE_VALUE;

import dev.ordeal.nemesis.Closest;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.TypedPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The keys `tolerates` and `invariants`: which faults a system bears, and what its logs never show.
record Promises(Map<String, Boolean> tolerates, List<LogInvariant> invariants) {
    /// @param ownFaults the names of the faults that the file defines
    static Promises read(Section file, Predicate<String> isService, List<String> ownFaults) {
        Map<String, Boolean> tolerates =
                file.map("tolerates", (map, fault) -> tolerance(map, fault, isService, ownFaults));
        Set<LogInvariant.Rule> rules = EnumSet.noneOf(LogInvariant.Rule.class);
        return new Promises(
                tolerates,
                file
                        .map("invariants", (map, name) -> invariants(map, name, rules))
                        .values()
                        .stream()
                        .flatMap(List::stream)
                        .toList());
    }

    private static boolean tolerance(
            Section map, String name, Predicate<String> isService, List<String> ownFaults) {
        Set<String> kinds = new LinkedHashSet<>(List.of(Explorable.FIRST_START));
        Set<String> narrower = new LinkedHashSet<>();
        Stream.of(Faults.all(), Faults.ofSearch(), OutsideFault.all())
                .flatMap(List::stream)
                .forEach(fault -> {
                    kinds.add(fault.kind());
                    narrower.add(fault.kind() + ":" + fault.variant());
                });
        kinds.addAll(ownFaults);
        narrower.add(KillForGood.NAME);
        String[] parts = name.split(":", 2);
        boolean isAtService =
                parts.length > 1
                        && kinds.contains(parts[0])
                        && !parts[0].equals(Explorable.FIRST_START)
                        && !parts[0].equals(OutsideFault.KIND)
                        && isService.test(parts[1]);
        if (!kinds.contains(name) && !narrower.contains(name) && !isAtService) {
            boolean isOfKnownKind = parts.length > 1 && kinds.contains(parts[0]);
            map.problem(
                    name,
                    isOfKnownKind
                            ? "tolerates: there is no fault \"%s\", because \"%s\" is neither a service nor a variant of %s"
                                    .formatted(name, parts[1], parts[0])
                            : "tolerates: there is no fault \"%s\"; choose from %s, or add a variant or a service, as in \"disk:full\""
                                    .formatted(name, String.join(", ", kinds)));
        }
        String word = map.text(name).toLowerCase(Locale.ROOT);
        if (!List.of("true", "yes", "false", "no").contains(word)) {
            map.problem(
                    name, "tolerates.%s must be true or false, not \"%s\"".formatted(name, word));
        }
        return word.equals("true") || word.equals("yes");
    }

    private static List<LogInvariant> invariants(
            Section map, String name, Set<LogInvariant.Rule> rules) {
        Section keys = map.section(name).orElseThrow();
        Map<LogInvariant.Rule, String> patterns = new EnumMap<>(LogInvariant.Rule.class);
        for (LogInvariant.Rule rule : EnumSet.complementOf(EnumSet.of(APPLIED_ONCE))) {
            keys.optionalText(rule.name().toLowerCase(Locale.ROOT))
                    .ifPresent(pattern -> patterns.put(rule, pattern));
        }
        boolean once = keys.flag("once").orElse(false);
        keys.nothingElse();
        if (patterns.isEmpty()
                || (patterns.containsKey(ONE_VALUE) && patterns.containsKey(NEVER_FALLS))) {
            map.problem(
                    name,
                    "an invariant needs one of one_value and never_falls, or any of applied, leads, term, votes and starts: write  {one_value: 'leads in term (\\d+)'}");
            return List.of();
        }
        // Two patterns could describe one entry in different words.
        if (patterns.containsKey(APPLIED) && !rules.add(APPLIED)) {
            map.problem(
                    name, "only one invariant can have applied: let its pattern match all entries");
        }
        if (once && !patterns.getOrDefault(APPLIED, "").contains("<value>")) {
            keys.problem("once", "once belongs beside a pattern applied that has the group value");
        }
        List<LogInvariant> invariants = new ArrayList<>();
        patterns.forEach((rule, pattern) ->
                invariant(map, name, once && rule == APPLIED ? APPLIED_ONCE : rule, pattern)
                        .ifPresent(invariants::add));
        return Collections.unmodifiableList(invariants);
    }

    private static Optional<LogInvariant> invariant(
            Section map, String name, LogInvariant.Rule rule, String typed) {
        try {
            // Other keys have their regular expressions between slashes.
            String pattern = typed.replaceFirst("^/(.+)/$", "$1");
            Pattern compiled = TypedPattern.compile(pattern);
            checkGroupNames(compiled.namedGroups().keySet(), rule);
            return Optional.of(new LogInvariant(name, rule, compiled));
        } catch (IllegalArgumentException e) {
            map.problem(
                    name,
                    "invariants."
                            + name
                            + ": "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            return Optional.empty();
        }
    }

    /// Throws if a group is named almost like one that the rule reads, since the rule would silently go without it. Other names
    /// are allowed, because a pattern may need groups of its own.
    private static void checkGroupNames(Set<String> names, LogInvariant.Rule rule) {
        List<String> meaningful =
                switch (rule) {
                    case ONE_VALUE, NEVER_FALLS -> List.of("key", "value");
                    case APPLIED, APPLIED_ONCE ->
                            List.of("index", "entry", "term", "key", "value", "state");
                    case LEADS -> List.of("term");
                    case TERM -> List.of("term", "role");
                    case VOTES, STARTS -> List.of("term", "candidate");
                };
        // Without any of these, groups count by their positions, whatever their names are.
        if (Collections.disjoint(names, meaningful)) {
            return;
        }
        List<String> missing = meaningful.stream().filter(group -> !names.contains(group)).toList();
        for (String name : new TreeSet<>(names)) {
            Optional<String> meant = Closest.to(name.toLowerCase(Locale.ROOT), missing);
            if (!meaningful.contains(name) && meant.isPresent()) {
                throw new IllegalArgumentException(
                        "the group %s is not read: write (?<%s>…), or (?:…) if it means something else"
                                .formatted(name, meant.get()));
            }
        }
    }
}
