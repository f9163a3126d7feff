/// The adapters of tested systems, one package each; libraries share one. An adapter implements the port of [dev.ordeal.nemesis]. It
/// can also be in another jar.
@NullMarked
package dev.ordeal.systems;

import org.jspecify.annotations.NullMarked;
