/// What databases with SQL have in common. The driver of each is downloaded with it. Start reading at
/// [dev.ordeal.systems.sql.SqlSystem].
@NullMarked
package dev.ordeal.systems.sql;

import org.jspecify.annotations.NullMarked;
