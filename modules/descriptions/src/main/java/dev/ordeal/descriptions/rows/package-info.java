/// Reads which rows of a database have changed, for the serial check. Start with [dev.ordeal.descriptions.rows.RowReader].
@NullMarked
package dev.ordeal.descriptions.rows;

import org.jspecify.annotations.NullMarked;
