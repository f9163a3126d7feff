/// Histories of clients' operations: columnar in memory, with the reader and writer of our own format, and what those of other formats share. Start reading at
/// [History]. [Histories] reads files, and [HistoryWriter] writes those of our own runs.
@NullMarked
package dev.ordeal.checker.history;

import org.jspecify.annotations.NullMarked;
