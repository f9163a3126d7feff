/// The laboratory: what Ordeal itself is tested with. Start reading at `LaboratoryCommands`; the adapter of our service is in
/// `dev.ordeal.lab.raft`, the planted bugs are in `dev.ordeal.lab.bug`.
@NullMarked
package dev.ordeal.lab;

import org.jspecify.annotations.NullMarked;
