package dev.ordeal.cli.night;

import dev.ordeal.cli.terminal.ProjectTests;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestSelector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;

/// Replaces each campaign with the key `test` by a campaign of `ordeal run` or `ordeal explore` for each Java test that it names.
final class TestCampaigns {
    private final CommandLine ordeal;
    private final List<String> notes = new ArrayList<>();

    /// @param ordeal the command line, whose subcommands say which keys fit which test
    TestCampaigns(CommandLine ordeal) {
        this.ordeal = ordeal;
    }

    /// Returns the suite with a campaign for each test. It runs the project's build, unless the tests are among the plugins.
    ///
    /// @throws WrongArgument if a test is missing, or cannot be a campaign
    Suite expand(Suite suite) {
        ProjectTests.prepare(
                suite.campaigns().stream()
                        .filter(campaign -> campaign.kind() == Campaign.Kind.TEST)
                        .flatMap(campaign -> listSelectors(campaign).stream())
                        .toList());
        List<Campaign> campaigns = new ArrayList<>();
        for (Campaign campaign : suite.campaigns()) {
            campaigns.addAll(
                    campaign.kind() == Campaign.Kind.TEST ? expand(campaign) : List.of(campaign));
        }
        Set<String> names = new HashSet<>();
        for (Campaign campaign : campaigns) {
            WrongArgument.when(
                    !names.add(campaign.name()),
                    "two tests would be the campaign \"%s\": give each a campaign of its own",
                    campaign.name());
        }
        return suite.with(campaigns);
    }

    /// A sentence about each method that [#expand(Suite)] has left out.
    List<String> notes() {
        return List.copyOf(notes);
    }

    private static List<TestSelector> listSelectors(Campaign campaign) {
        return WrongArgument.ifRefused(
                () -> campaign.subjects().stream().map(TestSelector::parse).toList());
    }

    private List<Campaign> expand(Campaign written) {
        List<Campaign> campaigns =
                listSelectors(written).stream()
                        .flatMap(selector -> listSystemTests(written, selector).stream())
                        .distinct()
                        .map(test -> createCampaign(written, test))
                        .toList();
        for (String key : written.options().keySet()) {
            WrongArgument.when(
                    !Campaign.Kind.TEST.allowsOption(key)
                            || campaigns.stream()
                                    .noneMatch(each -> each.options().containsKey(key)),
                    "the campaign \"%s\" has the key %s, which a suite can set for none of its tests",
                    written.name(),
                    key);
        }
        return campaigns;
    }

    /// Lists the selected tests that have a system, and notes the others.
    private List<ListedTest> listSystemTests(Campaign written, TestSelector selector) {
        List<ListedTest> withSystem = new ArrayList<>();
        for (ListedTest test : ProjectTests.list(selector)) {
            ProjectTests.requireNoRefusal(test);
            if (test.kind() == ListedTest.Kind.WITHOUT_SYSTEM) {
                notes.add(
                        "%s: %s is left to its build, because it has no ordeal.system(…)"
                                .formatted(written.name(), shorten(test)));
            } else {
                withSystem.add(test);
            }
        }
        WrongArgument.when(
                withSystem.isEmpty(),
                "the campaign \"%s\": %s has no test that ends ordeal.system(…) with run() or explore(…)",
                written.name(),
                selector);
        return withSystem;
    }

    /// Creates the campaign of one test, with those keys of the suite that are options of its command.
    private Campaign createCampaign(Campaign written, ListedTest test) {
        Campaign.Kind kind =
                test.kind() == ListedTest.Kind.SEARCH ? Campaign.Kind.EXPLORE : Campaign.Kind.RUN;
        CommandLine command = Objects.requireNonNull(ordeal.getSubcommands().get(kind.command()));
        Map<String, List<String>> options = new HashMap<>(written.options());
        options.keySet().removeIf(key -> command.getCommandSpec().findOption("--" + key) == null);
        options.put("system", List.of(test.system()));
        return new Campaign(
                written.name() + "/" + shorten(test),
                kind,
                written.weight(),
                written.maxRuns(),
                List.of(test.workload()),
                options);
    }

    /// Returns the name of a test without its prefix and package.
    private static String shorten(ListedTest test) {
        return test.system().replaceFirst("^[^#]*[:.]", "");
    }
}
