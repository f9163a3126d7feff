package dev.ordeal.results.record;

import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recovers facts from the sentences of releases up to `d66cbbef`, which stored them in no other form. The patterns describe what those
/// releases wrote, so they never change.
public final class LegacyText {
    private static final String POWER_FAILURE = "the power failed and undid ";
    private static final Pattern UNDONE_FILE =
            Pattern.compile("\\G(?:, )?(.+?) \\((\\d{1,18}) of its (\\d{1,18}) bytes are left\\)");
    private static final Pattern CHANGED_NAMES = Pattern.compile("changed names: (\\d{1,9})$");
    private static final Pattern TRIGGER =
            Pattern.compile(" ((soon after|after|before) (disk call \\d+ since )?\".*)");

    private LegacyText() {}

    /// Empty unless this is the line that Ordeal added to a node's log for a power failure.
    static Optional<PowerLoss> powerLoss(String logLine) {
        if (!logLine.startsWith(POWER_FAILURE)) {
            return Optional.empty();
        }
        String undone = logLine.substring(POWER_FAILURE.length());
        List<PowerLoss.File> files =
                UNDONE_FILE
                        .matcher(undone)
                        .results()
                        .map(file ->
                                new PowerLoss.File(
                                        file.group(1),
                                        Long.parseLong(file.group(3)),
                                        Long.parseLong(file.group(2))))
                        .toList();
        Matcher names = CHANGED_NAMES.matcher(undone);
        return Optional.of(
                new PowerLoss(files, names.find() ? Integer.parseInt(names.group(1)) : 0));
    }

    /// The same fault with its variant and trigger, if the history has only its text.
    public static FaultRef completed(FaultRef fault) {
        if (!fault.variant().isEmpty()) {
            return fault;
        }
        Matcher trigger = TRIGGER.matcher(fault.fault());
        boolean hasTrigger = trigger.find();
        String name = hasTrigger ? fault.fault().substring(0, trigger.start()) : fault.fault();
        return new FaultRef(
                fault.id(),
                fault.kind(),
                fault.fault(),
                name.startsWith(fault.kind() + " ")
                        ? name.substring(fault.kind().length() + 1)
                        : "",
                hasTrigger ? trigger.group(1) : "");
    }
}
