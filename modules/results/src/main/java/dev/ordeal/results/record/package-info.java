/// The record of a run: a folder with everything that the judge and the reports need, so that it can be judged again later, on any
/// machine. Start reading at [RunDirectory], then [RunFacts], the content of `spec.json`.
@NullMarked
package dev.ordeal.results.record;

import org.jspecify.annotations.NullMarked;
