package dev.ordeal.cli.night;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.site.ResultsSite;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// Ends nights without running anything. Their violations are those that a night of our service with the bug `local-read` has stored.
final class StoredNights {
    /// The first id of that bug. Its runs also show the stale read after which the bug is named.
    static final String FIRST = "d75d142f48";

    static final String SECOND = "145c1eba8d";
    static final String TITLE = "linearizable register: stale read";

    private static final int RUNS = 5;

    private final Path results;
    private final Signatures stored;
    private String settings = "";
    private Preparations preparations = Preparations.NONE;
    private String campaign = "faults";

    StoredNights(Path results) throws URISyntaxException {
        this.results = results;
        stored =
                Signatures.read(
                        Path.of(
                                Objects.requireNonNull(StoredNights.class.getResource("two-ids"))
                                        .toURI()));
    }

    /// Sets the text that follows the campaigns in the suite file.
    void configure(String text) {
        settings = text;
    }

    /// Makes the later nights begin with this result of `--rejudge`.
    void changeVerdict(String sentence) {
        preparations = new Preparations(List.of(sentence), List.of());
    }

    /// Makes the later nights those of another suite, whose only campaign has this name.
    void switchSuite(String name) {
        campaign = name;
    }

    /// Ends a night, writes its pages, and returns what it prints.
    ///
    /// @param seenIds those that a run has shown
    /// @param passedIds those whose repetition has passed
    String play(String date, List<String> seenIds, List<String> passedIds) throws IOException {
        String text =
                "name: %s\ncampaigns: {%1$s: {sim: register}}\n%s".formatted(campaign, settings);
        Suite suite = Suite.read(Files.writeString(results.resolve("suite.yaml"), text));
        Nights nights = new Nights(results);
        Progress begun = nights.begin(suite.name(), text, "r" + date, LocalDate.parse(date));
        Night night = begun.night();
        Progress finished =
                new Progress(
                        begun.input(),
                        begun.before(),
                        addCampaign(night, seenIds.size()),
                        Map.of(),
                        List.of(campaign),
                        seenIds.stream().map(id -> seeOnce(id, night)).toList(),
                        passedIds.stream().collect(Collectors.toMap(id -> id, id -> true)),
                        List.of());
        NightReport report = nights.end(finished, suite, preparations);
        new ResultsSite(results).refresh(Set.of());
        StringWriter terminal = new StringWriter();
        report.print(new PrintWriter(terminal, true));
        return terminal.toString();
    }

    private Sightings seeOnce(String id, Night night) {
        Sightings bug = stored.find(id).orElseThrow();
        return Sightings.once(
                        bug.signature(),
                        campaign,
                        bug.sentence(),
                        night.sight(),
                        bug.smallest().command(),
                        bug.seeds(),
                        bug.violations())
                .shownBy(bug.smallest(), bug.sentence())
                .with(bug.trail());
    }

    private Night addCampaign(Night night, int violated) {
        Night.Campaign counts =
                new Night.Campaign(
                        campaign,
                        "sim",
                        RUNS,
                        RUNS - violated,
                        violated,
                        0,
                        0,
                        60,
                        60,
                        Map.of(),
                        Night.Tested.UNKNOWN);
        return new Night(
                night.night(),
                night.suite(),
                night.revision(),
                night.startedAt(),
                "",
                0,
                "",
                List.of(counts),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }
}
