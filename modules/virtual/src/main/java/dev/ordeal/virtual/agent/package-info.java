/// Lets ordinary JVM code into a [world][dev.ordeal.virtual.world.World]. [dev.ordeal.virtual.agent.Agent] changes the bodies of methods, of
/// the JDK's too, so that threads, time, chance, sockets and files go through [dev.ordeal.virtual.agent.Hooks] to the
/// [dev.ordeal.virtual.agent.Simulation] that runs. Start reading there. [dev.ordeal.virtual.agent.ChildJvm] starts a JVM with the agent.
@NullMarked
package dev.ordeal.virtual.agent;

import org.jspecify.annotations.NullMarked;
