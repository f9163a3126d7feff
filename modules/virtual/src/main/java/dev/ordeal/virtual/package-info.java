/// The names that virtual time had in an earlier release, for programs that were written against it. Each class only passes calls on to
/// [dev.ordeal.virtual.agent] or [dev.ordeal.virtual.world], which new programs use. Nothing of Ordeal uses them.
@NullMarked
package dev.ordeal.virtual;

import org.jspecify.annotations.NullMarked;
