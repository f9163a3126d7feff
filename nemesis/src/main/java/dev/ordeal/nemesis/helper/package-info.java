/// The helper: a small static program that shifts the wall clock of a running node, and impairs the links of a container or of a node on an SSH host. Its sources are
/// in `nemesis/src/main/c`, where `main.c` describes its requests.
///
/// [dev.ordeal.nemesis.helper.HelperProcess] talks to one, and [dev.ordeal.nemesis.helper.ShiftedClocks] keeps the clocks of a cluster.
@NullMarked
package dev.ordeal.nemesis.helper;

import org.jspecify.annotations.NullMarked;
