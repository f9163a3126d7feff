/// Runs the user's test commands as the operations of a run.
/// Start reading at [dev.ordeal.workloads.run.templates.TemplateLoad].
@NullMarked
package dev.ordeal.workloads.run.templates;

import org.jspecify.annotations.NullMarked;
