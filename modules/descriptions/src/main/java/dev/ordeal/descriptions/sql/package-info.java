/// What databases with SQL have in common. The driver of each is downloaded with it. Start reading at
/// [dev.ordeal.descriptions.sql.SqlSystem].
@NullMarked
package dev.ordeal.descriptions.sql;

import org.jspecify.annotations.NullMarked;
