package dev.ordeal.virtual.kernel.process;

import java.util.Map;

/// How the entry point of a container starts. When it exits, all other processes of the container are killed.
///
/// @param init whether process 1 is an init that reaps orphans and forwards signals; otherwise it is the entry point itself
/// @param stdinOpen whether reading the standard input blocks, instead of returning the end
/// @param tty whether the standard streams are a terminal
/// @param ulimits the limits that it has in place of the defaults
public record ContainerOptions(
        boolean init, boolean stdinOpen, boolean tty, Map<Rlimit, Rlimit.Limit> ulimits) {}
