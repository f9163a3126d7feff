/// What follows a violated run: it is shrunk, identified, confirmed, explained and recorded. Start reading at [Triage] and [BugId].
@NullMarked
package dev.ordeal.search.triage;

import org.jspecify.annotations.NullMarked;
