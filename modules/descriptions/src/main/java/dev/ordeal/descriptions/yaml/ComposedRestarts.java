package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.isolation.DockerCommand;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.EngineRestarts;
import dev.ordeal.nemesis.system.RestartPolicy;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/// Reads and removes the restart policies of a compose project's nodes, with the command `docker`.
record ComposedRestarts(ComposedNodes nodes) implements EngineRestarts {
    /// The exit code of a process that SIGKILL has ended.
    private static final int KILLED = 137;

    @Override
    public RestartPolicy readPolicy(NodeId node) throws IOException {
        List<String> policy =
                inspect(
                        node,
                        "HostConfig.RestartPolicy.Name",
                        "HostConfig.RestartPolicy.MaximumRetryCount");
        return RestartPolicy.named(policy.getFirst(), Integer.parseInt(policy.getLast()))
                .orElse(RestartPolicy.NO);
    }

    @Override
    public void removePolicy(NodeId node) throws IOException {
        var _ = DockerCommand.run("update", "--restart", "no", nodes.container(node));
    }

    @Override
    public boolean isRestarting(NodeId node) throws IOException {
        return Boolean.parseBoolean(inspect(node, "State.Restarting").getFirst());
    }

    @Override
    public List<Integer> listEarlierExitCodes(NodeId node) throws IOException {
        List<String> times = inspect(node, "Created", "State.StartedAt");
        return DockerCommand.lines(
                        "events",
                        "--since=" + times.getFirst(),
                        "--until=" + times.getLast(),
                        "--filter=container=" + nodes.container(node),
                        "--filter=event=die",
                        "--format={{.Actor.Attributes.exitCode}}")
                .stream()
                .map(Integer::valueOf)
                .toList();
    }

    /// If the kernel has killed a child for lack of memory, the container's first process may exit with any code. That counts as the signal.
    @Override
    public OptionalInt readExitCode(NodeId node) throws IOException {
        List<String> state = inspect(node, "State.Running", "State.OOMKilled", "State.ExitCode");
        if (Boolean.parseBoolean(state.get(0))) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(
                Boolean.parseBoolean(state.get(1)) ? KILLED : Integer.parseInt(state.get(2)));
    }

    /// Returns the values of these fields of the node's container.
    private List<String> inspect(NodeId node, String... fields) throws IOException {
        String format = "{{." + String.join("}}\n{{.", fields) + "}}";
        return DockerCommand.lines("inspect", "--format", format, nodes.container(node));
    }
}
