package dev.ordeal.nemesis.virtual;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.virtual.kernel.LinuxProgram;
import dev.ordeal.virtual.world.World;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A command on a node at a moment of a run in virtual time. The run ends there: the nodes go on, so that they can answer, but no
/// operation begins, and no fault comes or goes. The JVM of the simulation is told of it through a directory, and answers there.
public record NodeVisit(long atNanos, String node, List<String> command) {
    /// The system property with that directory.
    public static final String DIRECTORY = "ordeal.visit";

    /// A command with this is for the real machine, such as a debugger.
    public static final String PID = "{pid}";

    /// Of virtual time.
    public static final Duration LIMIT = Duration.ofMinutes(1);

    private static final String REQUEST = "request.json";
    private static final String ANSWER = "answer.json";

    /// What the visit found.
    ///
    /// @param life null if the node was not started yet
    /// @param exit of the command, without its [output][#output]; null if it was not run
    /// @param pids of the node's stopped processes, the largest first, for a command with [#PID]
    public record Answer(@Nullable Life life, Shell.@Nullable Exit exit, List<Integer> pids) {}

    public void write(Path directory) throws IOException {
        JSON.writeValue(directory.resolve(REQUEST).toFile(), this);
    }

    /// Empty as long as the simulation has not answered.
    public static Optional<Answer> answer(Path directory) throws IOException {
        File file = directory.resolve(ANSWER).toFile();
        return file.exists() ? Optional.of(JSON.readValue(file, Answer.class)) : Optional.empty();
    }

    /// The file with the standard output of the command.
    public static Path output(Path directory) {
        return directory.resolve("output");
    }

    /// Plans the visit that this JVM was asked for, if any. It changes nothing before its time.
    ///
    /// @param runner whose thread it takes then
    public static void planIfAsked(LiveCluster cluster, Scheduler runner) {
        String asked = System.getProperty(DIRECTORY);
        if (asked != null && cluster.host() instanceof LinuxHost host) {
            Path directory = Path.of(asked);
            NodeVisit visit =
                    Machine.outside(() ->
                            JSON.readValue(directory.resolve(REQUEST).toFile(), NodeVisit.class));
            World world = VirtualHost.simulation().world;
            var _ =
                    world.after(
                            Math.max(0, visit.atNanos - world.nanos()),
                            () -> runner.after(0, () -> visit.carryOut(host, directory)));
        }
    }

    /// Never returns: the processes must stay as they are until whoever asked ends this JVM.
    private void carryOut(LinuxHost host, Path directory) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Answer answer =
                ClusterException.attempt("run " + command.getFirst(), () -> look(host, output));
        var _ =
                Machine.outside(() -> {
                    Files.write(output(directory), output.toByteArray());
                    Files.move(
                            Files.write(
                                    directory.resolve("partial"), JSON.writeValueAsBytes(answer)),
                            directory.resolve(ANSWER));
                    return new CompletableFuture<>().get();
                });
    }

    private Answer look(LinuxHost host, ByteArrayOutputStream output) throws IOException {
        NodeId id = new NodeId(node);
        if (!host.started().contains(id)) {
            return new Answer(null, null, List.of());
        }
        Life life = host.life(id);
        if (command.stream().anyMatch(word -> word.contains(PID))) {
            return new Answer(life, null, ((LinuxProgram) host.machine(id)).stopForDebugger());
        }
        host.fetchLog(id, true);
        Shell.Job job = new Shell.Job(command, Map.of(), LinuxHost.view(id));
        return new Answer(
                life,
                host.shell(id).run(job, LIMIT, program -> program.redirectOutput(output)),
                List.of());
    }
}
