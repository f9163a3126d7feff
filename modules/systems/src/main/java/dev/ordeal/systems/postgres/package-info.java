/// The adapter of PostgreSQL. Start reading at [dev.ordeal.systems.postgres.Postgres].
@NullMarked
package dev.ordeal.systems.postgres;

import org.jspecify.annotations.NullMarked;
