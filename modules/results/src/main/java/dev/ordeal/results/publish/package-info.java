/// The masked copy of a results directory that may be uploaded or cached. Start reading at [Publication].
@NullMarked
package dev.ordeal.results.publish;

import org.jspecify.annotations.NullMarked;
