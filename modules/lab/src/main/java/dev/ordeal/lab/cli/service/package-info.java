/// The commands for our own Raft service: node, client and shell.
@NullMarked
package dev.ordeal.lab.cli.service;

import org.jspecify.annotations.NullMarked;
