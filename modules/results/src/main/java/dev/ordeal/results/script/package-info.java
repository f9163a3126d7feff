/// The shell script in `finding.md`, which repeats a finding with `curl` and `jq`. Start with [dev.ordeal.results.script.FindingScript].
@NullMarked
package dev.ordeal.results.script;

import org.jspecify.annotations.NullMarked;
