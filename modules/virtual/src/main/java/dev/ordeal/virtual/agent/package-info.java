/// Lets ordinary JVM code into a [world][dev.ordeal.virtual.world.World]. [dev.ordeal.virtual.agent.Agent] changes the bodies of methods, of
/// the JDK's too, so that threads, time, chance, sockets and files go through [dev.ordeal.virtual.agent.Hooks] to the
/// [dev.ordeal.virtual.agent.Simulation] that runs. Start reading there. [dev.ordeal.virtual.agent.ChildJvm] starts a JVM with the agent.
///
/// It implements `--cluster one-jvm` and repeatable JUnit tests, and runs Ordeal's own clients in both kinds of cluster. `Agent`
/// instruments classes as they load, including the JDK's, so that they use simulated threads, clocks, sockets and files. Sockets,
/// channels and selectors are thin layers over `Endpoint`, and `Blocking` turns its callbacks into blocking calls. Netty uses the JDK's
/// channels. Unix domain sockets and asynchronous channels are not supported. In repeatable tests, `Watching` also instruments the
/// memory accesses and locks of the user's classes; `Races` detects unordered accesses, and `Interleaving` prints them.
///
/// In a JVM that runs as a real process, the agent only adds preemption points (`agent.points`). `kernel` sees it merely as a machine's
/// `Equipment`.
@NullMarked
package dev.ordeal.virtual.agent;

import org.jspecify.annotations.NullMarked;
