/// The clients of a run: opens them, sends operations through them, and records each outcome.
/// Start reading at [dev.ordeal.workloads.run.clients.Clients].
@NullMarked
package dev.ordeal.workloads.run.clients;

import org.jspecify.annotations.NullMarked;
