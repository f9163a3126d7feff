/// Decides what a run has reached: which of its strikes the system felt and the clients observed, and what is still
/// missing for a valid verdict, and how many opportunities each `Mistake` had to show. Begin with `Reach`.
@NullMarked
package dev.ordeal.checker.reach;

import org.jspecify.annotations.NullMarked;
