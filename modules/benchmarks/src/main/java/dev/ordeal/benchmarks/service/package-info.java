/// Measures our own service and etcd with the same load, as local processes. Start reading at [dev.ordeal.benchmarks.service.Store]
/// and [dev.ordeal.benchmarks.service.ClosedLoop].
@NullMarked
package dev.ordeal.benchmarks.service;

import org.jspecify.annotations.NullMarked;
