/// Finds the places in a program's machine code at which a thread can be preempted, and names them by function and line. Start at
/// [PlaceFinder].
@NullMarked
package dev.ordeal.virtual.kernel.places;

import org.jspecify.annotations.NullMarked;
