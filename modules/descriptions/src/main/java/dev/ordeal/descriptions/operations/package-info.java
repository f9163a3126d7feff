/// Clients without code: operations as HTTP requests or SQL statements, which an `ordeal.yaml` describes. Start at
/// [dev.ordeal.descriptions.operations.DescribedClient].
@NullMarked
package dev.ordeal.descriptions.operations;

import org.jspecify.annotations.NullMarked;
