/// The list of the experiments of a search, and of the anomalies that they have shown. The verdict, the summary, shards and the next night
/// are all derived from it. Start reading at [ExperimentList].
@NullMarked
package dev.ordeal.search.experiment;

import org.jspecify.annotations.NullMarked;
