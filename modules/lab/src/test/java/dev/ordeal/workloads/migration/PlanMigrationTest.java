package dev.ordeal.workloads.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlanMigrationTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final Path PLAN = RELEASED.resolve("270f23da/programs/sim/plan.json");

    @TempDir private Path directory;

    /// A plan of 0.5.0 with another version and other rules.
    private static ObjectNode plan(int version, String rules) throws IOException {
        return PlanJson.parse(PLAN).put("version", version).set("rules", JSON.readTree(rules));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    7  | "hasLegacyReads": true
                    8  | "hasShortWaits": true
                    9  | "plannedInVersion": 7, "hasShortWaits": true
                    10 | "replaySettings": ["final-reads-ask-one-node"]
                    """)
    void rulesThatImitatedAnEarlierRunnerAreDroppedAndOthersStay(int version, String rules)
            throws IOException {
        String ignored = "\"ignoredChecks\": [\"commit\"]";

        Scenario read = PlanJson.read(plan(version, "{%s, %s}".formatted(rules, ignored)));

        assertThat(read).isEqualTo(PlanJson.read(plan(11, "{" + ignored + "}")));
        assertThat(read.rules().judging().ignoredChecks()).containsExactly("commit");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    11 | {"replaySettings": []}         | replaySettings
                    11 | {"startTimeout": 5}            | startTimeout
                    11 | {"allowedFailures": ["/(/"]}   | rules
                    11 | {"claim": null}                | claim
                    11 | []                             | rules
                    9  | []                             | rules
                    """)
    void aWrongRuleIsRefusedByItsName(int version, String rules, String name) throws IOException {
        ObjectNode plan = plan(version, rules);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlanJson.read(plan))
                .withMessageContaining(name);
    }

    @Test
    void theRemovedNodesOfAnOlderPlanStillWaitUntilNoFaultIsInForce() throws IOException {
        String strikes =
                """
                [{"id": 1, "atNanos": 0, "durationNanos": 1, "fault": "membership remove-one", "choice": 1, "course": null, "moment": null}]
                """;
        ObjectNode older = plan(11, "{}").set("strikes", JSON.readTree(strikes));
        ObjectNode current = older.deepCopy().put("version", 12);

        assertThat(PlanJson.read(older).rules().settings().joinsDuringFaults()).isFalse();
        assertThat(PlanJson.read(current).rules().settings().joinsDuringFaults()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "2, 1741c1c/plan.json",
        "4, a182eaa1/plan.json",
        "5, 365a9e97/plan.json",
        "6, d66cbbef/programs/forgetful-run/plan.json",
        "7, 2361dd8d/programs/night/plans/1a178641f2.json",
        "8, e8cdd63f/programs/night/runs/20270103-003405-counter-partition+kill/plan.json",
        "9, 270f23da/plan.json",
        "10, 7f742185/programs/stored-again/plan.json"
    })
    void aPlanOfEveryVersionKeepsItsOperationsAndFaults(int version, String name)
            throws IOException {
        Path file = RELEASED.resolve(name);
        JsonNode stored = JSON.readTree(file.toFile());
        assertThat(stored.path("version").intValue()).isEqualTo(version);

        Scenario read = RegressionFile.read(file, system -> systemOf(name, system)).plan();

        assertThat(read.plan().arrivals()).hasSize(stored.path("arrivals").size());
        assertThat(read.strikes()).hasSize(stored.path("strikes").size());
        assertThat(PlanJson.read(PlanJson.write(read))).isEqualTo(read);
    }

    /// A plan names its description relative to the programs of its release.
    private static String systemOf(String plan, String stored) {
        return stored.endsWith(".yaml")
                ? RELEASED.resolve(Path.of(plan).getName(0))
                        .resolve("programs")
                        .resolve(stored)
                        .toString()
                : stored;
    }

    /// A tool that sorts keys puts the version behind the arrivals.
    @Test
    void theVersionMayComeLast() throws IOException {
        ObjectNode sorted = (ObjectNode) JSON.readTree(PLAN.toFile());
        sorted.set("version", sorted.remove("version"));
        Path file = Files.writeString(directory.resolve("plan.json"), sorted.toString());

        assertThat(PlanJson.read(file)).isEqualTo(PlanJson.read(PLAN));
        assertThat(PlanJson.isOlder(file)).isTrue();
    }

    @Test
    void aPlanThatIsStoredAgainIsNoLongerOlder() throws IOException {
        Path file = directory.resolve("plan.json");

        PlanJson.write(PlanJson.read(PLAN), file);

        assertThat(PlanJson.isOlder(PLAN)).isTrue();
        assertThat(PlanJson.isOlder(file)).isFalse();
    }
}
