/// Runs the episodes of a search of an application, each with one request and one fault or a second request.
/// Start reading at [dev.ordeal.workloads.run.episodes.EpisodeRunner].
@NullMarked
package dev.ordeal.workloads.run.episodes;

import org.jspecify.annotations.NullMarked;
