package dev.ordeal.nemesis.system;

import java.util.List;
import java.util.stream.Stream;

/// A fault that a system [defines][DefinesFaults]: the steps that inject it, and those that undo it.
///
/// ```
/// FaultDefinition.of("failover", At.LEADER, FaultStep.kill(), FaultStep.command("promote").at(Role.OTHER))
///         .undoneBy(FaultStep.wipe(), FaultStep.start("--replica"))
/// ```
///
/// No other fault is in force while steps run. After the last step of `undo`, Ordeal starts and resumes the nodes and opens the links
/// that the steps have left down, paused or cut.
///
/// @param name as in `--faults`: letters, digits, dashes and underscores
/// @param at how a strike chooses its target
/// @param probe commands or requests that run after `steps`. If one fails, the strike had no effect
/// @param services the services among whose nodes the target is chosen; empty: all
public record FaultDefinition(
        String name,
        At at,
        List<FaultStep> steps,
        List<FaultStep> probe,
        List<FaultStep> undo,
        List<String> services) {

    /// The nodes that a strike chooses as its target.
    public enum At {
        ONE,
        LEADER,
        FOLLOWER,
        /// The largest minority.
        MINORITY,
        ALL
    }

    public FaultDefinition {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "a fault's name must be a single word, not \"" + name + "\"");
        }
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("the fault " + name + " has no steps");
        }
        if (!probe.stream().allMatch(step -> step.action() instanceof FaultStep.Run)) {
            throw new IllegalArgumentException(
                    "the probe of " + name + " can only run commands and requests");
        }
        steps = List.copyOf(steps);
        probe = List.copyOf(probe);
        undo = List.copyOf(undo);
        services = List.copyOf(services);
    }

    /// Whether a fault can have this name, as far as its characters go.
    public static boolean isName(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9_-]*");
    }

    /// Creates a fault without a probe and without steps that undo it.
    public static FaultDefinition of(String name, At at, FaultStep... steps) {
        return new FaultDefinition(name, at, List.of(steps), List.of(), List.of(), List.of());
    }

    /// Returns the same fault with these steps at the end of each strike.
    public FaultDefinition undoneBy(FaultStep... undoSteps) {
        return new FaultDefinition(name, at, steps, probe, List.of(undoSteps), services);
    }

    /// Returns the same fault with these steps as its probe.
    public FaultDefinition probedBy(FaultStep... probeSteps) {
        return new FaultDefinition(name, at, steps, List.of(probeSteps), undo, services);
    }

    /// Returns the steps, the probe and the steps that undo it, in the order in which they run.
    public List<FaultStep> allSteps() {
        return Stream.of(steps, probe, undo).flatMap(List::stream).toList();
    }
}
