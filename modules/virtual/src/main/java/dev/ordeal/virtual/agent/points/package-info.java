/// All that the agent does in a JVM that is a real process on a simulated machine. A thread runs there until its next system call, so two
/// threads never meet between two calls. [dev.ordeal.virtual.agent.points.Points] makes such a call now and then. Start reading there.
@NullMarked
package dev.ordeal.virtual.agent.points;

import org.jspecify.annotations.NullMarked;
