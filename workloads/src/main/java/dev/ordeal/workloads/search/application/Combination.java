package dev.ordeal.workloads.search.application;

import dev.ordeal.nemesis.fault.Fault;

/// A cell of the [Grid].
///
/// @param fault what strikes for this column at this site
public record Combination(Site site, GridFault column, Fault fault) {}
