/// Clients without code: operations as HTTP requests or SQL statements, which an `ordeal.yaml` describes. Start at
/// [dev.ordeal.systems.operations.DescribedClient].
@NullMarked
package dev.ordeal.systems.operations;

import org.jspecify.annotations.NullMarked;
