package dev.ordeal.workloads.session;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.txn.ConsistencyModel;
import dev.ordeal.results.report.Guidance;
import dev.ordeal.results.report.NextStep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Where `ordeal check` has read a history, and how it was told to check it. The page of the history gets its commands from this.
///
/// @param options those that bear on the verdict, with their values; a flag has none
public record HistorySource(Path path, Map<String, List<String>> options) {
    private static final String CONSISTENCY = "--consistency";

    /// The isolation levels that databases commonly promise, the strongest first.
    private static final List<ConsistencyModel> COMMON_LEVELS =
            List.of(
                    ConsistencyModel.SERIALIZABLE,
                    ConsistencyModel.SNAPSHOT_ISOLATION,
                    ConsistencyModel.REPEATABLE_READ,
                    ConsistencyModel.READ_COMMITTED);

    private static final String CHECK_THE_RECORDING =
            "Before you report this, compare the evidence with its lines in the history. A mistake of the recording looks the same:"
                    + " a call that timed out must be recorded as info and not as fail, and all times must come from one clock.";

    /// Returns the commands and the advice for the reader of this judgement.
    Guidance guide(Judgement judgement) {
        List<NextStep> steps = new ArrayList<>();
        steps.add(new NextStep("to repeat the check", formatCommand(options)));
        if (judgement.violated().isEmpty()) {
            return new Guidance(steps, List.of());
        }
        findWeakerLevel(judgement.violated().getFirst())
                .ifPresent(level ->
                        steps.add(
                                new NextStep(
                                        "if the system promises only " + level,
                                        formatCommandFor(level))));
        return new Guidance(steps, List.of(CHECK_THE_RECORDING));
    }

    /// Finds the strongest common level that the anomalies of a check of transactions have not ruled out.
    private static Optional<String> findWeakerLevel(Finding finding) {
        return finding.details().figures().get("ruledOut") instanceof List<?> ruledOut
                        && !ruledOut.isEmpty()
                ? COMMON_LEVELS.stream()
                        .map(ConsistencyModel::title)
                        .filter(level -> !ruledOut.contains(level))
                        .findFirst()
                : Optional.empty();
    }

    private String formatCommandFor(String level) {
        Map<String, List<String>> changed = new LinkedHashMap<>(options);
        changed.put(CONSISTENCY, List.of(level));
        return formatCommand(changed);
    }

    private String formatCommand(Map<String, List<String>> chosen) {
        List<String> arguments = new ArrayList<>(List.of("check", path.toString()));
        chosen.forEach((option, values) -> {
            if (values.isEmpty()) {
                arguments.add(option);
            }
            values.forEach(value -> arguments.addAll(List.of(option, value)));
        });
        return Program.command(arguments);
    }
}
