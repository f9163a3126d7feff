package dev.ordeal.nemesis.system;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import java.util.Optional;

/// A system whose operations are data, so that a report can repeat them without Ordeal.
public interface DescribedRequests {
    RequestTemplates requestTemplates();

    /// Its requests, reads, stubs and database as the serial check would have them, whether or not that is on; empty if it has no operations of its own.
    Optional<SerialCheck> comparison();
}
