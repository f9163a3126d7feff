/// The site of all runs, `results/index.html`: a page that opens without a server. Start reading at [ResultsSite].
@NullMarked
package dev.ordeal.results.site;

import org.jspecify.annotations.NullMarked;
