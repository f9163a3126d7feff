/// The clients of a run: opens them, sends operations through them, and records each outcome.
/// Start reading at [dev.ordeal.workloads.run.clients.Clients].
///
/// `Clients` sends one operation and records it. `ClientPool` chooses the client, and `ClientOpener` opens it.
@NullMarked
package dev.ordeal.workloads.run.clients;

import org.jspecify.annotations.NullMarked;
