/// Keeps the ids of bugs that earlier releases have stored matching today's violations.
/// Start reading at [dev.ordeal.search.triage.migration.BugIdMigration].
@NullMarked
package dev.ordeal.search.triage.migration;

import org.jspecify.annotations.NullMarked;
