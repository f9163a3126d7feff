/// Reads which rows of a database have changed, for the serial check. Start with [dev.ordeal.systems.rows.RowReader].
@NullMarked
package dev.ordeal.systems.rows;

import org.jspecify.annotations.NullMarked;
