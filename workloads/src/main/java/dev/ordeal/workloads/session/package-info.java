/// What surrounds a run on any cluster: its inputs, the checks that users bring, and the judging of its record. Start reading at [JudgedRun].
@NullMarked
package dev.ordeal.workloads.session;

import org.jspecify.annotations.NullMarked;
