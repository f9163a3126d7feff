package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.outside.OutsideServices;
import java.util.List;

/// A system whose nodes call services that are not part of it. Stubs answer in their place.
public interface CallsOutside {
    /// The same object at each call.
    OutsideServices outside();

    /// Without routes if the system lacks this facet.
    static OutsideServices of(TestedSystem system) {
        return system instanceof CallsOutside caller
                ? caller.outside()
                : new OutsideServices(List.of());
    }
}
