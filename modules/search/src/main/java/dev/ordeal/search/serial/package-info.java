/// Plans the episodes of the serial check: a survey of each request alone, then races and retries with their references, and a run that
/// confirms their anomalies. Start reading at [SerialSearch].
@NullMarked
package dev.ordeal.search.serial;

import org.jspecify.annotations.NullMarked;
