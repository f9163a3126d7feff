package dev.ordeal.cli.night;

import static java.util.Objects.requireNonNull;

import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.descriptions.yaml.Section;
import dev.ordeal.results.night.Listing;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Trail;
import dev.ordeal.results.site.Retention;
import dev.ordeal.workloads.campaign.Shard;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/// What a night tests. docs/nightly.md explains the file.
///
/// @param failsOnUnlisted whether a violation fails every night that sees it, and not only the first, unless `known` lists it
record Suite(
        String name,
        Duration budget,
        boolean failsOnUnlisted,
        int goneAfter,
        int undecidedPercent,
        Retention keep,
        Map<String, Known> known,
        List<Campaign> campaigns) {
    private static final String HOSTS = "hosts";
    private static final int MANY = 1_000_000;
    private static final long GIGABYTE = 1_000_000_000L;

    Suite {
        known = Map.copyOf(known);
        campaigns = List.copyOf(campaigns);
    }

    record Known(String issue, LocalDate until) {}

    boolean failsOn(String id, Night.State state) {
        return switch (state) {
            case NEW, BACK, EXPIRED -> true;
            case KNOWN -> failsOnUnlisted && !known.containsKey(id);
            case GONE -> false;
        };
    }

    /// Returns what `known` says about an id in a night.
    Listing findListing(String id, String night) {
        Known entry = known.get(id);
        return entry == null
                ? Listing.NONE
                : new Listing(
                        entry.issue,
                        entry.until.toString(),
                        Night.dateOf(night).isAfter(entry.until));
    }

    /// Only campaigns that draw seeds can be divided, so the first shard does all others.
    ///
    /// @throws IllegalArgumentException if that leaves this shard nothing to do
    Suite partOf(Shard shard) {
        List<Campaign> part =
                campaigns.stream()
                        .filter(campaign -> shard.number() == 1 || campaign.kind().drawsSeeds())
                        .toList();
        if (part.isEmpty()) {
            throw new IllegalArgumentException(
                    "--shard needs a suite with a campaign of explore, run or sim");
        }
        return with(part);
    }

    Suite with(List<Campaign> others) {
        return new Suite(
                name, budget, failsOnUnlisted, goneAfter, undecidedPercent, keep, known, others);
    }

    Suite within(Duration other) {
        return new Suite(
                name, other, failsOnUnlisted, goneAfter, undecidedPercent, keep, known, campaigns);
    }

    /// @throws dev.ordeal.nemesis.system.InvalidSystemException with all problems of the file
    static Suite read(Path file) {
        return Section.read(file, Suite::read);
    }

    private static Suite read(Section all) {
        String name = all.optionalText("name").orElse("nightly");
        Duration budget = budget(all);
        int goneAfter = all.number("gone_after", 1, 1_000).orElse(1);
        int undecided = all.number("undecided_percent", 0, 100).orElse(10);
        String failOn = all.optionalText("fail_on").orElse("unlisted");
        if (!List.of("new", "unlisted").contains(failOn)) {
            all.problem("fail_on", "fail_on must be new or unlisted, not " + failOn);
        }
        Retention keep = keep(all);
        Map<String, Known> known = new LinkedHashMap<>();
        each(all, "known", (id, section) -> known.put(id, known(section)));
        List<Campaign> campaigns = new ArrayList<>();
        all.require("campaigns");
        each(all, "campaigns", (key, section) -> campaigns.add(campaign(key, section)));
        if (all.has("campaigns") && campaigns.isEmpty()) {
            String example = "campaigns: {search: {explore: register, system: ordeal.yaml}}";
            all.problem("campaigns", "there is no campaign: write  " + example);
        }
        if (campaigns.stream()
                        .map(campaign -> campaign.option(HOSTS))
                        .filter(Objects::nonNull)
                        .distinct()
                        .count()
                > 1) {
            all.problem(
                    "campaigns",
                    "all campaigns of a night must have the same hosts: write a suite for each set of hosts");
        }
        all.nothingElse();
        return new Suite(
                name,
                budget,
                failOn.equals("unlisted"),
                goneAfter,
                undecided,
                keep,
                known,
                campaigns);
    }

    private static void each(Section all, String key, BiConsumer<String, Section> reader) {
        Section section = all.section(key).orElse(null);
        if (section != null) {
            for (String name : section.keys()) {
                section.section(name).ifPresent(one -> reader.accept(name, one));
            }
        }
    }

    private static Retention keep(Section all) {
        Optional<Section> keep = all.section("keep");
        Optional<Integer> runs = keep.flatMap(it -> it.number("runs", 1, MANY));
        Optional<Integer> days = keep.flatMap(it -> it.number("days", 1, MANY));
        Optional<Integer> gigabytes = keep.flatMap(it -> it.number("size", 1, MANY));
        int perBug = keep.flatMap(it -> it.number("per_bug", 1, Trail.MAX_RECORDS)).orElse(0);
        keep.ifPresent(Section::nothingElse);
        Retention usual = Retention.ALL;
        long bytes = gigabytes.map(it -> it * GIGABYTE).orElse(usual.bytes());
        Duration age = days.map(Duration::ofDays).orElse(usual.age());
        return new Retention(runs.orElse(usual.runs()), age, bytes, false, perBug);
    }

    private static Known known(Section section) {
        String until = section.text("until");
        String issue = section.text("issue");
        section.nothingElse();
        try {
            return new Known(issue, LocalDate.parse(until));
        } catch (DateTimeParseException e) {
            section.problem("until", "until must be a date such as 2027-03-31, not " + until);
            return new Known(issue, LocalDate.MAX);
        }
    }

    private static Campaign campaign(String name, Section section) {
        Map<String, Campaign.Kind> all = new LinkedHashMap<>();
        Stream.of(Campaign.Kind.values()).forEach(it -> all.put(it.key(), it));
        List<String> kinds = all.keySet().stream().filter(section::has).toList();
        if (kinds.size() != 1) {
            String keys = String.join(", ", all.keySet());
            section.problem("", "the campaign \"" + name + "\" must have one of the keys " + keys);
            return new Campaign(name, Campaign.Kind.SIM, 1, 1, List.of(), Map.of());
        }
        Campaign.Kind kind = requireNonNull(all.get(kinds.getFirst()));
        int weight = section.number("weight", 1, 1_000).orElse(1);
        long runs = section.number("runs", 1, Integer.MAX_VALUE).orElse(Integer.MAX_VALUE);
        Map<String, List<String>> options = new LinkedHashMap<>();
        for (String key : section.keys()) {
            if (!Set.of("weight", "runs", kind.key()).contains(key)) {
                List<String> values = texts(section, key);
                // A list of hosts is one cluster, and no list of alternatives.
                options.put(key, key.equals(HOSTS) ? List.of(String.join(",", values)) : values);
            }
        }
        return new Campaign(name, kind, weight, runs, texts(section, kind.key()), options);
    }

    private static List<String> texts(Section section, String key) {
        return section.isList(key) ? section.texts(key) : List.of(section.text(key));
    }

    private static Duration budget(Section all) {
        try {
            return new Durations().convert(all.optionalText("budget").orElse("1h"));
        } catch (TypeConversionException e) {
            all.problem("budget", "budget: " + e.getMessage());
            return Duration.ZERO;
        }
    }
}
