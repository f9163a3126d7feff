/// The checks that a description declares instead of a program, and the rule that late work is not lost. Begin with `DeclaredCheck`.
@NullMarked
package dev.ordeal.applicationchecks.declared;

import org.jspecify.annotations.NullMarked;
