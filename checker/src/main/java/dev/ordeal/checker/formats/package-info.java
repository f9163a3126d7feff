/// Reads the histories of other tools: Jepsen, Porcupine, etcd's tests, TiPocket and load generators. Start reading at
/// [dev.ordeal.checker.formats.KnownFormats], which lists them.
@NullMarked
package dev.ordeal.checker.formats;

import org.jspecify.annotations.NullMarked;
