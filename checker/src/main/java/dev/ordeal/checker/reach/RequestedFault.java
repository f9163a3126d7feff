package dev.ordeal.checker.reach;

import java.util.List;

/// One entry of `--faults`. A strike of any of its variants satisfies it.
///
/// @param name as the user wrote it, such as `partition` or `kill:leader`
/// @param atLeader whether all its variants aim at the leader, so that only a strike which hit the leader counts
public record RequestedFault(String name, String kind, List<String> variants, boolean atLeader) {
    public RequestedFault {
        variants = List.copyOf(variants);
    }

    public boolean includes(String faultKind, String variant) {
        return kind.equals(faultKind) && variants.contains(variant);
    }
}
