/// The common parts of adapters for systems in Java, and those for libraries. A node of these is a small program of ours that
/// contains the library and answers lines of text. Start reading at [dev.ordeal.systems.embedded.JavaSystem].
@NullMarked
package dev.ordeal.systems.embedded;

import org.jspecify.annotations.NullMarked;
