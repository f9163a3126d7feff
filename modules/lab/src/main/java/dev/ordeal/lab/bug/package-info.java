/// Contains bugs that real consensus systems have had. They are planted on purpose to show that the checks find them.
///
/// A node runs with at most one bug, and with none by default. [Bugs] lists all of them. Each bug is one class, named after it,
/// and changes exactly one behaviour through [dev.ordeal.node.member.Hooks]. The released service does not contain this module.
/// The test tool has it on its class path and adds it to the service's image for runs with a bug.
@NullMarked
package dev.ordeal.lab.bug;

import org.jspecify.annotations.NullMarked;
