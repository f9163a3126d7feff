package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// One step of a [FaultDefinition]: an action, and the nodes at which it happens. The factory methods create steps at the target.
///
/// @param timeout the time limit of one attempt of a [Run], and of a change of the members
/// @param retry how long a [Run] that fails is repeated; zero: it runs once
public record FaultStep(Action action, Role role, Duration timeout, Duration retry) {

    /// The default of [#timeout].
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /// All starts without arguments are this one, so that they can be recognized.
    private static final Start USUAL_START = new Start(step -> List.of());

    /// The nodes at which a step happens. All of them belong to the service of the target.
    public enum Role {
        /// The nodes that the strike has chosen.
        TARGET,
        /// The node that leads when the step runs. The step waits until there is one.
        LEADER,
        /// A node that does not lead, and is not the target if there is a choice. It stays the same throughout a strike.
        FOLLOWER,
        /// A node that is not the target. It stays the same throughout a strike.
        OTHER,
        /// All nodes except the target.
        OTHERS,
        ALL
    }

    /// What a step does.
    public sealed interface Action {}

    /// The actions without parameters.
    public enum Verb implements Action {
        /// Sends SIGKILL. The node stays down until a step starts it, or the strike ends.
        KILL,
        /// Sends the node's stop signal, and waits until it has exited.
        STOP,
        PAUSE,
        RESUME,
        /// Kills the node if it runs, and deletes everything in its [data directory][Placement#data].
        WIPE,
        /// Opens the node's links that earlier steps have cut.
        RECONNECT,
        /// Removes the node from the members. It needs [Membership].
        LEAVE,
        /// Adds the node to the members, and starts it as [a new member][Membership#launchToJoin].
        JOIN
    }

    /// Runs a command, a request or any other code.
    ///
    /// @param text what reports call it
    public record Run(String text, Work work) implements Action {}

    /// Starts the node, after killing it if it runs, and waits until it is ready. Its later restarts get the same arguments.
    public record Start(Arguments arguments) implements Action {}

    /// Cuts both directions of the links to the nodes with a role.
    public record Cut(Role from) implements Action {}

    /// Lets time pass, in which the clients go on.
    public record Wait(Duration time) implements Action {}

    /// The code of a [Run]. It may block.
    public interface Work {

        /// Does the work at one node, and returns what the report shall quote; empty: nothing.
        ///
        /// @throws Exception if it has failed, which makes the run undecided
        String run(StepScope step) throws Exception;
    }

    /// Computes the arguments that a [Start] adds to the node's command, or the words of a command.
    public interface Arguments {
        List<String> compute(StepScope step) throws IOException;
    }

    /// Creates a step at the target, which is attempted once.
    public static FaultStep of(Action action) {
        return new FaultStep(action, Role.TARGET, DEFAULT_TIMEOUT, Duration.ZERO);
    }

    /// See [Verb#KILL].
    public static FaultStep kill() {
        return of(Verb.KILL);
    }

    /// See [Verb#STOP].
    public static FaultStep stop() {
        return of(Verb.STOP);
    }

    /// See [Verb#WIPE].
    public static FaultStep wipe() {
        return of(Verb.WIPE);
    }

    /// See [Start]. Without arguments, the node gets its usual command.
    public static FaultStep start(String... arguments) {
        List<String> fixed = List.of(arguments);
        return of(fixed.isEmpty() ? USUAL_START : new Start(step -> fixed));
    }

    /// Cuts the node off from all others.
    public static FaultStep cut() {
        return of(new Cut(Role.ALL));
    }

    /// See [Run].
    public static FaultStep run(String text, Work work) {
        return of(new Run(text, work));
    }

    /// Runs a program on the node's machine, in the node's folder. It fails unless the exit code is 0.
    public static FaultStep command(String... words) {
        List<String> command = List.of(words);
        return command(String.join(" ", command), step -> command);
    }

    /// The same for a command that depends on the strike, for example on the address of another node.
    ///
    /// @param text what reports call it
    public static FaultStep command(String text, Arguments words) {
        return run(
                text,
                step -> {
                    Path folder = step.seenByCommands(step.node()).directory();
                    return step.shell()
                            .run(
                                    new Shell.Job(words.compute(step), Map.of(), folder),
                                    step.timeout())
                            .requireSuccess();
                });
    }

    /// Returns the same step at the nodes with another role.
    public FaultStep at(Role other) {
        return new FaultStep(action, other, timeout, retry);
    }

    /// Returns the same step with another time limit for each attempt.
    public FaultStep within(Duration limit) {
        return new FaultStep(action, role, limit, retry);
    }

    /// Returns the same step, which is repeated for this long while it fails.
    public FaultStep retriedFor(Duration time) {
        return new FaultStep(action, role, timeout, time);
    }
}
