package dev.ordeal.workloads.plan;

import static dev.ordeal.nemesis.system.ReplaySetting.FAULTS_WAIT_BRIEFLY;
import static dev.ordeal.nemesis.system.ReplaySetting.FINAL_READS_ASK_ONE_NODE;
import static dev.ordeal.nemesis.system.ReplaySetting.FINAL_READS_WAIT_FOR_SETTLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.system.ReplaySetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OldPlansTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    /// A plan of 0.5.0 with another version, cluster and rules.
    private static ObjectNode plan(int version, String cluster, String rules) throws IOException {
        ObjectNode plan =
                PlanJson.parse(
                        Files.readString(RELEASED.resolve("270f23da/programs/sim/plan.json")));
        plan.put("version", version).set("rules", PlanJson.JSON.readTree(rules));
        plan.withObjectProperty("spec").put("cluster", cluster);
        return plan;
    }

    private static Set<ReplaySetting> settingsOf(ObjectNode plan) {
        return PlanJson.read(plan).rules().settings().replaySettings();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    10 | process | {}                                                | false | false | false
                    9  | process | {}                                                | false | false | false
                    8  | process | {}                                                | true  | false | false
                    7  | process | {}                                                | true  | true  | false
                    7  | sim     | {}                                                | true  | false | false
                    6  | sim     | {}                                                | true  | false | false
                    7  | sim     | {"hasLegacyReads": true}                          | true  | false | true
                    8  | process | {"hasShortWaits": true}                           | true  | true  | false
                    9  | sim     | {"plannedInVersion": 7}                           | true  | false | false
                    9  | process | {"plannedInVersion": 7, "hasShortWaits": true}    | true  | true  | false
                    9  | sim     | {"plannedInVersion": 6, "hasLegacyReads": true}   | true  | false | true
                    10 | sim     | {"replaySettings": ["final-reads-ask-one-node"]}  | true  | false | false
                    """)
    void theAgeOfAPlanBecomesSettingsThatStayWhenItIsStoredAgain(
            int version,
            String cluster,
            String rules,
            boolean asksOneNode,
            boolean waitsBriefly,
            boolean waitsForSettle)
            throws IOException {
        Scenario read = PlanJson.read(plan(version, cluster, rules));

        assertThat(read.rules().has(FINAL_READS_ASK_ONE_NODE)).isEqualTo(asksOneNode);
        assertThat(read.rules().has(FAULTS_WAIT_BRIEFLY)).isEqualTo(waitsBriefly);
        assertThat(read.rules().has(FINAL_READS_WAIT_FOR_SETTLE)).isEqualTo(waitsForSettle);
        assertThat(PlanJson.read(PlanJson.write(read))).isEqualTo(read);
        assertThat(PlanJson.write(read))
                .doesNotContain("plannedInVersion", "hasLegacyReads", "hasShortWaits");
    }

    @Test
    void aPlanThatWasStoredAgainHasTheSettingsOfItsFirstVersion() throws IOException {
        assertThat(settingsOf(plan(9, "sim", "{\"plannedInVersion\": 7}")))
                .isEqualTo(settingsOf(plan(7, "sim", "{}")));
    }

    /// Real nodes may have the data of the run that stored the plan.
    @Test
    void onlyASimulationOfAnOlderPlanDoesNotLookForOldData() throws IOException {
        assertThat(settingsOf(plan(9, "virtual", "{}")))
                .map(ReplaySetting::toString)
                .contains("keys-are-assumed-empty");
        assertThat(settingsOf(plan(9, "process", "{}")))
                .doesNotContain(ReplaySetting.KEYS_ARE_ASSUMED_EMPTY);
        assertThat(settingsOf(plan(10, "virtual", "{}"))).isEmpty();
    }

    /// This fails if a setting is renamed or removed, although stored plans have its name.
    @Test
    void theOldestPlanOfAnApplicationOnRealNodesHasAllOtherSettings() throws IOException {
        ObjectNode plan = plan(6, "docker", "{}");
        plan.withObjectProperty("spec").put("workload", "operations");

        OldPlans.convert(plan);

        assertThat(plan.at("/rules/replaySettings"))
                .map(name -> name.asText())
                .containsExactlyInAnyOrder(
                        "final-reads-wait-for-settle",
                        "final-reads-ask-one-node",
                        "healing-ignores-followers",
                        "checks-send-only-required-reads",
                        "checks-repeat-all-reads",
                        "wording-decides-lateness",
                        "history-omits-interrupted-flows",
                        "faults-wait-briefly",
                        "triggers-ignore-datagrams",
                        "no-spare-clients",
                        "clients-stay-on-their-node",
                        "clients-tolerate-unreadable-answers",
                        "redirects-ignore-replicas",
                        "no-leader-from-logs",
                        "unclear-leader-answer-means-yes",
                        "version-check-repeats-nothing",
                        "version-check-uses-only-fresh-keys",
                        "tables-are-read-plainly",
                        "cas-sends-only-current-version");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    10 | {"replaySettings": ["fast"]}   | fast
                    10 | {"plannedInVersion": 7}        | plannedInVersion
                    10 | {"startTimeout": 5}            | startTimeout
                    10 | {"allowedFailures": ["/(/"]}   | rules
                    10 | {"claim": null}                | claim
                    10 | []                             | rules
                    9  | []                             | rules
                    9  | {"plannedInVersion": "seven"}  | plannedInVersion
                    8  | {"hasShortWaits": 1}           | hasShortWaits
                    """)
    void aWrongRuleIsRefusedByItsName(int version, String rules, String name) throws IOException {
        ObjectNode plan = plan(version, "sim", rules);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlanJson.read(plan))
                .withMessageContaining(name);
    }
}
