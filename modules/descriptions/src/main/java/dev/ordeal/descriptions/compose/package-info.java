/// Compose files, as far as virtual time can run them. `ComposeFile` reads one, and `ServiceImage` says how a service starts from its image.
@NullMarked
package dev.ordeal.descriptions.compose;

import org.jspecify.annotations.NullMarked;
