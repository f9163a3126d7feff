package dev.ordeal.nemesis.system;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a run must know of the user's checks when it ends.
///
/// @param mayWait whether work may be late, because the description has no `settle`
/// @param hasPrograms whether there are [check programs][CheckProgram]
/// @param lastOnlyRead whether the operations of the end change nothing, so that they can be repeated
/// @param serial null unless the description turns it on
public record FinalChecks(
        List<DeclaredCheck> declared,
        boolean mayWait,
        boolean hasPrograms,
        boolean lastOnlyRead,
        @Nullable SerialCheck serial) {
    public static final FinalChecks NONE = new FinalChecks(List.of(), false, false, false, null);

    public FinalChecks {
        declared = List.copyOf(declared);
    }

    public Optional<SerialCheck> serialCheck() {
        return Optional.ofNullable(serial);
    }
}
