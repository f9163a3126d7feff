package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Value;
import dev.ordeal.node.member.Hooks;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Writes the texts in a snapshot with a character set that lacks most scripts. Characters that it lacks become question marks.
final class SnapshotCharset implements Hooks {
    static final Bug BUG =
            new Bug(
                    "snapshot-charset",
                    "a snapshot loses characters that are not in Latin-1",
                    "programs that use the default character set of their machine",
                    "MachineState.values (§7)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "values in other scripts, a small snapshot threshold, kill and restart",
                    SnapshotCharset::new);

    @Override
    public MachineState captured(MachineState state) {
        return Snapshots.with(
                state,
                (key, value) ->
                        value instanceof Value.Text(String text)
                                ? new Value.Text(inLatin1(text))
                                : value);
    }

    private static String inLatin1(String text) {
        return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1);
    }
}
