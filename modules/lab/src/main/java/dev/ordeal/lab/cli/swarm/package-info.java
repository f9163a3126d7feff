/// The command `ordeal sim`: simulated runs of our own service.
@NullMarked
package dev.ordeal.lab.cli.swarm;

import org.jspecify.annotations.NullMarked;
