package dev.ordeal.results.report.findings;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.report.words.Descriptions;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.TransitiveReduction;
import org.jgrapht.graph.DirectedMultigraph;
import org.jgrapht.graph.SimpleDirectedGraph;
import org.jgrapht.nio.Attribute;
import org.jgrapht.nio.AttributeType;
import org.jgrapht.nio.BaseExporter;
import org.jgrapht.nio.DefaultAttribute;
import org.jgrapht.nio.GraphExporter;
import org.jgrapht.nio.dot.DOTExporter;
import org.jgrapht.nio.graphml.GraphMLExporter;
import org.jgrapht.nio.graphml.GraphMLExporter.AttributeCategory;

/// The evidence as a graph, for [PrecedenceSearch], the picture and other tools. Each vertex is an operation. Each edge leads to an
/// operation that must come later, and its label says why.
///
/// For a cycle of transactions it has the edges of the cycle; for other evidence the order of time, without edges that follow from
/// others.
public final class EvidenceGraph {
    private static final String DOT = ".dot";
    private static final String GRAPHML = ".graphml";

    private EvidenceGraph() {}

    /// Edges are compared by identity, because several with the same label may connect two operations.
    static final class Reason {
        private final String words;

        private Reason(String words) {
            this.words = words;
        }
    }

    public static boolean isNamed(Path file) {
        return file.toString().endsWith(DOT) || file.toString().endsWith(GRAPHML);
    }

    /// Writes the graph in the format of the file name. Without evidence the graph is empty.
    public static void write(Path file, History history, Judgement judgement) {
        GraphExporter<Integer, Reason> exporter;
        if (file.toString().endsWith(DOT)) {
            exporter = labelled(new DOTExporter<>(String::valueOf), history);
        } else {
            GraphMLExporter<Integer, Reason> graphml = new GraphMLExporter<>(String::valueOf);
            graphml.registerAttribute("label", AttributeCategory.ALL, AttributeType.STRING);
            exporter = labelled(graphml, history);
        }
        StringWriter text = new StringWriter();
        exporter.exportGraph(of(history, judgement), text);
        Folders.write(file, text.toString());
    }

    private static Graph<Integer, Reason> of(History history, Judgement judgement) {
        Graph<Integer, Reason> graph = new DirectedMultigraph<>(Reason.class);
        // The progress of an undecided check may be the whole history, and is not evidence.
        for (Finding finding : judgement.violated()) {
            for (Evidence piece : Findings.evidence(finding)) {
                piece.operations().forEach(graph::addVertex);
                if (piece.steps().isEmpty()) {
                    Graphs.addGraph(graph, precedence(history, piece.operations()));
                } else {
                    addCycle(graph, piece);
                }
            }
        }
        return graph;
    }

    private static void addCycle(Graph<Integer, Reason> graph, Evidence piece) {
        List<Integer> members = piece.operations();
        for (int i = 0; i < members.size(); i++) {
            int next = members.get((i + 1) % members.size());
            graph.addEdge(members.get(i), next, new Reason(piece.steps().get(i)));
        }
    }

    /// The arrows of the picture: the edges of the precedence graph, each as a pair of operations.
    public static List<List<Integer>> arrows(History history, List<Integer> operations) {
        Graph<Integer, Reason> graph = precedence(history, operations);
        return graph.edgeSet().stream()
                .map(edge -> List.of(graph.getEdgeSource(edge), graph.getEdgeTarget(edge)))
                .toList();
    }

    /// The transitive reduction of the real-time order: a path leads from each operation to those that were called after it returned.
    static Graph<Integer, Reason> precedence(History history, List<Integer> operations) {
        Graph<Integer, Reason> times = new SimpleDirectedGraph<>(Reason.class);
        TreeSet<Integer> all = new TreeSet<>(operations);
        all.forEach(times::addVertex);
        for (int one : all) {
            for (int other : all) {
                if (history.returnRank(one) < history.invokeRank(other)) {
                    times.addEdge(one, other, new Reason("returned before"));
                }
            }
        }
        TransitiveReduction.INSTANCE.reduce(times);
        return times;
    }

    private static <E extends BaseExporter<Integer, Reason>> E labelled(
            E exporter, History history) {
        exporter.setVertexAttributeProvider(operation -> label(words(history, operation)));
        exporter.setEdgeAttributeProvider(edge -> label(edge.words));
        return exporter;
    }

    private static Map<String, Attribute> label(String words) {
        return Map.of("label", DefaultAttribute.createAttribute(words));
    }

    private static String words(History history, int index) {
        Operation it = history.operation(index);
        return Printable.line(
                "#%s process %s: %s".formatted(index, it.process(), Descriptions.what(it)));
    }
}
