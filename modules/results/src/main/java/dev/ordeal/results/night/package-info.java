/// What nights of tests remember: the violations that they found, in `results/signatures.json`, and a summary of each night, in
/// `results/nights/NIGHT/nightly.json`. Start reading at [Night], then [Signatures].
@NullMarked
package dev.ordeal.results.night;

import org.jspecify.annotations.NullMarked;
