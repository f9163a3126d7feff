package dev.ordeal.nemesis.system;

import dev.ordeal.checker.declared.DeclaredCheck;
import java.util.List;

/// What a run must know of the user's checks when it ends.
///
/// @param mayWait whether work may be late, because the description has no `settle`
/// @param hasPrograms whether there are [check programs][CheckProgram]
/// @param lastOnlyRead whether the operations of the end change nothing, so that they can be repeated
public record FinalChecks(
        List<DeclaredCheck> declared, boolean mayWait, boolean hasPrograms, boolean lastOnlyRead) {
    public static final FinalChecks NONE = new FinalChecks(List.of(), false, false, false);

    public FinalChecks {
        declared = List.copyOf(declared);
    }
}
