/// The adapter of our own Raft service: its nodes as processes and containers, its clients, and its admin port. Start reading at
/// [dev.ordeal.lab.raft.OrdealRaft].
@NullMarked
package dev.ordeal.lab.raft;

import org.jspecify.annotations.NullMarked;
