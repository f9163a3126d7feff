/// The commands that judge existing records and histories: check and verify.
@NullMarked
package dev.ordeal.cli.check;

import org.jspecify.annotations.NullMarked;
