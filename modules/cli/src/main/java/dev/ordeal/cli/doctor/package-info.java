/// The commands that report what can be tested on this machine: doctor and systems.
@NullMarked
package dev.ordeal.cli.doctor;

import org.jspecify.annotations.NullMarked;
