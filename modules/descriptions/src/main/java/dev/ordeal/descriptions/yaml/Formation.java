package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.yaml.LeaderAnswer.Meaning;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.FormsCluster;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The keys `bootstrap` and `join`. With `join`, the first node starts alone, and each further node starts when the
/// one before it has joined. With only `bootstrap`, all nodes start at once.
final class Formation {
    /// The word of `start` that stands for the `args` of both keys.
    static final String ARGUMENTS = "{args}";

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(1);

    /// The time for a node to join, if it cannot tell whether it has.
    private static final Duration UNCONFIRMED_JOIN = Duration.ofSeconds(1);

    /// The content of one key.
    ///
    /// @param atEveryStart whether restarts get the arguments too
    private record Part(List<Template> arguments, boolean atEveryStart, List<FormationStep> steps) {
        static final Part NONE = new Part(List.of(), false, List.of());
    }

    private final Part bootstrap;
    private final Part join;

    /// The node that led when the last one had joined; null before that.
    private volatile @Nullable NodeId leader;

    private Formation(Part bootstrap, Part join) {
        this.bootstrap = bootstrap;
        this.join = join;
    }

    /// Empty if the file has neither key.
    static Optional<Formation> read(Section file, ServiceReader reader, UserCommands commands) {
        Formation formation =
                new Formation(
                        part(file, "bootstrap", reader, commands),
                        part(file, "join", reader, commands));
        return Optional.of(formation).filter(read -> file.has("bootstrap") || file.has("join"));
    }

    private static Part part(
            Section file, String key, ServiceReader reader, UserCommands commands) {
        Section keys = file.section(key).orElse(null);
        if (keys == null) {
            return Part.NONE;
        }
        List<FormationStep> steps = new ArrayList<>();
        FormationStep.read(keys, reader, commands).ifPresent(steps::add);
        for (Section step : keys.sections("steps")) {
            FormationStep.read(step, reader, commands)
                    .ifPresentOrElse(steps::add, () -> step.require("http"));
            step.nothingElse();
        }
        List<Template> arguments = reader.command(keys, "args", readArguments(keys), true);
        boolean atEveryStart = keys.flag("every_start").orElse(false);
        keys.nothingElse();
        if (arguments.isEmpty() && steps.isEmpty()) {
            file.problem(key, key + " needs args, http, command or steps");
        }
        return new Part(arguments, atEveryStart, steps);
    }

    /// Reads `args`. A string such as `-join {leader:client}` is a command line, and is split at the spaces outside its placeholders.
    /// A string without an option, or one option such as `--name=a b`, is a single argument.
    private static List<String> readArguments(Section keys) {
        List<String> typed = keys.oneOrMore("args");
        if (keys.isList("args") || typed.isEmpty()) {
            return typed;
        }
        List<String> words = splitIntoWords(typed.getFirst());
        boolean isCommandLine =
                words.size() > 1
                        && (words.getFirst().matches("-[^=]*")
                                || words.stream().skip(1).anyMatch(word -> word.startsWith("-")));
        if (isCommandLine && typed.getFirst().matches("(?s).*['\"\\\\].*")) {
            keys.problem(
                    "args",
                    "no shell reads the quotes or backslashes in args: write a list with one entry for each argument, such as  args: [-name, \"a b\"]");
        }
        return isCommandLine ? words : typed;
    }

    private static List<String> splitIntoWords(String line) {
        List<String> words = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (int i = 0; i <= line.length(); i++) {
            if (i == line.length() || (depth <= 0 && Character.isWhitespace(line.charAt(i)))) {
                words.add(line.substring(start, i));
                start = i + 1;
            } else if (line.charAt(i) == '{') {
                depth++;
            } else if (line.charAt(i) == '}') {
                depth--;
            }
        }
        words.removeIf(String::isEmpty);
        return words;
    }

    /// Whether nodes join by themselves, so that Ordeal cannot repeat an attempt that came too early.
    boolean needsLeader() {
        return joinsInTurn() && join.steps.isEmpty();
    }

    boolean joinsInTurn() {
        return !join.equals(Part.NONE);
    }

    Launch launch(LaunchTemplate template, Placement node) {
        NodeId first = node.members().first();
        Part part = node.id().equals(first) ? bootstrap : join;
        List<Template> arguments =
                node.firstStart() || part.atEveryStart ? part.arguments : List.of();
        NodeId contact = part.atEveryStart ? first : Objects.requireNonNullElse(leader, first);
        return template.withArguments(node, fillArguments(arguments, node, contact))
                .after(joinsInTurn() ? node.members().headSet(node.id()) : Set.of());
    }

    /// Fills the arguments of a node that contacts another one, which is `{leader:PORT}` in them.
    static List<String> fillArguments(List<Template> arguments, Placement node, NodeId contact) {
        Placement ofContact =
                new Placement(
                        contact,
                        node.members(),
                        node.addresses(),
                        node.listen(),
                        node.directory(),
                        null,
                        false,
                        false,
                        node.wipes());
        return Template.command(arguments, node, ofContact);
    }

    List<Template> joinArguments() {
        return join.arguments;
    }

    /// Bootstraps the first node, or joins the one that was started last.
    ///
    /// @param leaders null if nodes cannot be asked who leads
    void advance(FormsCluster.Started cluster, @Nullable Leaders leaders)
            throws InterruptedException {
        NodeId first = cluster.nodes().getFirst();
        NodeId node = joinsInTurn() ? cluster.nodes().getLast() : first;
        boolean isFirst = node.equals(first);
        Part part = isFirst ? bootstrap : join;
        String failure =
                node + (isFirst ? " did not bootstrap the cluster" : " did not join the cluster");
        for (FormationStep step : part.steps) {
            var _ =
                    cluster.await(
                            failure,
                            () -> {
                                step.run(
                                        node,
                                        isFirst ? first : leaderBeside(node, cluster).orElse(first),
                                        cluster);
                                return true;
                            });
        }
        if (!isFirst) {
            boolean isConfirmed =
                    leaders != null
                            && cluster.await(failure, () -> followsLeader(node, cluster, leaders));
            if (!isConfirmed && part.steps.isEmpty()) {
                Thread.sleep(UNCONFIRMED_JOIN);
            }
        }
        // A request is simply repeated until it succeeds, so it need not wait for a log that may be
        // buffered.
        if (joinsInTurn() && (leaders != null || needsLeader())) {
            leader = awaitLeader(failure, cluster);
        }
        if (!part.arguments.isEmpty() && !part.atEveryStart) {
            cluster.changeCommand(node);
        }
    }

    private static NodeId awaitLeader(String failure, FormsCluster.Started cluster)
            throws InterruptedException {
        try {
            return cluster.await(failure, () -> requireLeader(cluster));
        } catch (ClusterException e) {
            boolean hasTimedOut = e.getCause() instanceof IOException;
            if (!hasTimedOut) {
                throw e;
            }
            throw new ClusterException(e.getMessage() + "; " + cluster.explainNoLeader(), e);
        }
    }

    private static NodeId requireLeader(FormsCluster.Started cluster)
            throws IOException, InterruptedException {
        return NodeStatus.newestLeader(cluster.leaders())
                .orElseThrow(
                        () -> new IOException("no node leads, as far as the description tells"))
                .node();
    }

    private static Optional<NodeId> leaderBeside(NodeId node, FormsCluster.Started cluster)
            throws InterruptedException {
        return NodeStatus.newestLeader(
                        cluster.leaders().stream()
                                .filter(other -> !other.node().equals(node))
                                .toList())
                .map(NodeStatus::node);
    }

    /// False if the node's answer does not tell.
    ///
    /// @throws IOException if it shows that the node has not joined
    private static boolean followsLeader(NodeId node, FormsCluster.Started cluster, Leaders leaders)
            throws IOException, InterruptedException {
        Meaning meaning = leaders.ask(cluster.outside(node), QUERY_TIMEOUT).meaning();
        if (meaning == Meaning.KNOWS_NOBODY) {
            throw new IOException("it knows no leader");
        }
        if (meaning == Meaning.LEADS && leaderBeside(node, cluster).isPresent()) {
            throw new IOException(
                    "it leads a cluster of its own. If the arguments of join must come before others, mark their place in start with \"{args}\"");
        }
        return meaning == Meaning.FOLLOWS;
    }
}
