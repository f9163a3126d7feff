package dev.ordeal.nemesis.system;

import dev.ordeal.checker.api.Internal;
import dev.ordeal.checker.declared.RequestTemplates;

/// A system whose operations are data, so that a report can repeat them without Ordeal.
@Internal
public interface DescribedRequests {
    RequestTemplates requestTemplates();
}
