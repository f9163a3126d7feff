package dev.ordeal.search.guided;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Triaged;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A bug that a search has found.
///
/// @param index of the try
/// @param cause the check, and the anomaly or the message of the crash
/// @param run the directory of its record, with the shrunk `plan.json`; empty if the bug was known
/// @param cpuSeconds what the command had used on this machine when the try was judged
/// @param hasPowerFailure whether the shrunk plan has one
/// @param signature null if it was not recorded
/// @param anomaly null unless the serial check has found it
/// @param leavesDataRight whether only the answers of that anomaly are wrong
/// @param damage the wrong field and the call that wrote it, as its report names them; empty if it does not
public record Discovery(
        int index,
        String cause,
        String sentence,
        String run,
        long cpuSeconds,
        boolean hasPowerFailure,
        @Nullable Signature signature,
        @JsonInclude(JsonInclude.Include.NON_NULL) Anomaly.@Nullable Kind anomaly,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean leavesDataRight,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                String damage) {
    /// What the user's own checks and crashes show comes first, and then lost updates and duplicates.
    static final Comparator<Discovery> MOST_SERIOUS_FIRST =
            Comparator.comparing(Discovery::leavesDataRight)
                    .thenComparing(
                            Discovery::anomaly, Comparator.nullsFirst(Comparator.naturalOrder()));

    static Discovery of(int index, Triaged found, long cpuSeconds) {
        Violation violation = found.violation();
        Optional<Anomaly> anomaly = violation.anomaly();
        return new Discovery(
                index,
                violation.cause(),
                found instanceof Confirmed recorded
                        ? headline(
                                Summary.withoutRows(violation.sentence(), violation.judgement()),
                                withoutPower(recorded),
                                anomaly)
                        : violation.sentence(),
                found instanceof Confirmed confirmed ? confirmed.directory().path().toString() : "",
                cpuSeconds,
                violation.plan().plan().needs(Control.POWER),
                found.signature(),
                anomaly.map(Anomaly::kind).orElse(null),
                anomaly.filter(serial -> !serial.damagesData()).isPresent(),
                found instanceof Confirmed confirmed ? damageOf(confirmed.directory()) : "");
    }

    private static String damageOf(RunDirectory run) {
        return StoredJson.find(run.findingCard(), ObjectNode.class)
                .map(card -> card.path("damage").asText())
                .orElse("");
    }

    /// Pairs that damage the same data through the same call are one bug for a reader, although each keeps its id.
    public static List<List<Discovery>> byBug(List<Discovery> all) {
        Map<Object, List<Discovery>> bugs = new LinkedHashMap<>();
        for (Discovery found : all) {
            bugs.computeIfAbsent(
                            found.damage.isEmpty() ? bugs.size() : found.damage,
                            first -> new ArrayList<>())
                    .add(found);
        }
        return List.copyOf(bugs.values());
    }

    /// The named services that lost power in the recorded run.
    private static List<String> withoutPower(Confirmed found) {
        Scenario plan = found.violation().plan();
        Services services = plan.spec().services();
        if (!services.areNamed() || !plan.plan().needs(Control.POWER)) {
            return List.of();
        }
        return Histories.readWritten(found.directory().history())
                .nemesis(NemesisEvent.FaultInjected.class)
                .filter(struck -> struck.effects().cutsPower())
                .flatMap(struck -> struck.nodes().stream())
                .map(node -> services.of(new NodeId(node)).name())
                .distinct()
                .toList();
    }

    /// Many teams accept what a power failure does to one service, such as a cache, so the headline tells them how to say that.
    private static String headline(
            String sentence, List<String> withoutPower, Optional<Anomaly> anomaly) {
        if (anomaly.filter(serial -> serial.kind() == Anomaly.Kind.LOST_DATA).isPresent()) {
            return "%s (if you accept that, write  %s)"
                    .formatted(sentence, anomaly.get().acceptingLine());
        }
        return withoutPower.size() != 1
                ? sentence
                : "after a power failure of %1$s: %2$s (if you accept that, write  tolerates: {\"power:%1$s\": false})"
                        .formatted(withoutPower.getFirst(), sentence);
    }

    /// The same finding, whose record has moved.
    Discovery recordedIn(Path directory) {
        return new Discovery(
                index,
                cause,
                sentence,
                directory.toString(),
                cpuSeconds,
                hasPowerFailure,
                signature,
                anomaly,
                leavesDataRight,
                damage);
    }

    /// The same for all findings of one bug.
    String identity() {
        return signature == null ? cause : signature.id();
    }

    /// Its id and title.
    public String label() {
        return signature == null ? cause : signature.id() + " " + signature.title();
    }
}
