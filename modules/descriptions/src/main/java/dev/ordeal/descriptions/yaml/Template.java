package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A text with placeholders for values that differ between nodes.
///
/// | placeholder | stands for |
/// |---|---|
/// | `{id}`, `{n}` | the node's name, `n1`, and its number, `1` |
/// | `{wipes}` | how often the node has been wiped in this run |
/// | `{ip}`, `{PORT}` | the host on which the node listens, and the number of one of its ports |
/// | `{listen:PORT}` | the address on which the node listens, `HOST:NUMBER` |
/// | `{address:PORT}` | the node's address for the others, `HOST:NUMBER` |
/// | `{peers:FORMAT}`, `{others:FORMAT}` | the format for each node, or for each except this one, joined by commas |
/// | `{each_peer:FORMAT}`, `{each_other:FORMAT}` | the same joined by spaces; as a whole word of a command, separate arguments |
/// | `{folder}`, `{data}` | the node's folder, and its folder for data that must survive a restart |
/// | `{here}` | the folder of the file |
/// | `{java}` | the Java that runs Ordeal |
///
/// Commands for the leader may also have `{leader:PORT}`, its address. To write a brace itself, double it: `{{`, `}}`.
final class Template {
    /// The one on the path may be too old.
    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /// Ports cannot be called like these.
    static final List<String> SIMPLE =
            List.of("id", "n", "wipes", "ip", "folder", "data", "here", "java");

    /// The placeholders that repeat a format for several nodes.
    static final List<String> LISTS = List.of("peers", "others", "each_peer", "each_other");

    private final String text;
    private final Path here;
    private final Collection<String> ports;
    private final List<String> ofPorts;

    /// @param forLeader whether it may have `{leader:PORT}`
    /// @throws IllegalArgumentException that explains the problem
    Template(String text, Path here, Collection<String> ports, boolean forLeader) {
        this.text = text;
        this.here = here;
        this.ports = ports;
        this.ofPorts =
                forLeader ? List.of("listen", "address", "leader") : List.of("listen", "address");
        var _ = replace(text, this::checked);
    }

    /// A template from the value of a key, which gets the problem if there is one.
    static Template read(
            Section section,
            String key,
            String text,
            Path here,
            Collection<String> ports,
            boolean forLeader) {
        try {
            return new Template(text, here, ports, forLeader);
        } catch (IllegalArgumentException e) {
            section.problem(key, key + ": " + e.getMessage());
            return new Template("", here, ports, forLeader);
        }
    }

    private String checked(String typed) {
        String[] words = typed.split(":", 2);
        if (words.length == 2 && LISTS.contains(words[0])) {
            return replace(words[1], this::checked);
        }
        boolean ofPort =
                words.length == 2 && ofPorts.contains(words[0]) && ports.contains(words[1]);
        if (!ofPort && !SIMPLE.contains(typed) && !ports.contains(typed)) {
            String simple = String.join("}, {", SIMPLE) + "}, {" + String.join("}, {", ports);
            throw new IllegalArgumentException(
                    "there is no placeholder {%s}: choose from {%s}, {%s:PORT}, {peers:FORMAT}, {others:FORMAT}, {each_peer:FORMAT}, {each_other:FORMAT}, where PORT is one of %s; a plain brace is written {{"
                            .formatted(typed, simple, String.join(":PORT}, {", ofPorts), ports));
        }
        return typed;
    }

    /// Replaces placeholders, of which those in a format belong to the format.
    private String replace(String format, UnaryOperator<String> values) {
        StringBuilder replaced = new StringBuilder();
        for (int at = 0; at < format.length(); at++) {
            if (format.startsWith("{{", at) || format.startsWith("}}", at)) {
                replaced.append(format.charAt(at++));
            } else if (format.charAt(at) == '{') {
                int end = end(format, at);
                replaced.append(values.apply(format.substring(at + 1, end)));
                at = end;
            } else {
                replaced.append(format.charAt(at));
            }
        }
        return replaced.toString();
    }

    /// The place of the brace that closes the one at `begin`.
    static int end(String format, int begin) {
        int open = 0;
        for (int at = begin; at < format.length(); at++) {
            if (format.startsWith("{{", at)) {
                at++;
            } else if (format.charAt(at) == '{') {
                open++;
            } else if (format.charAt(at) == '}' && --open == 0) {
                return at;
            }
        }
        throw new IllegalArgumentException(
                "a { without its } in \"" + format + "\": add it, or write {{");
    }

    String text() {
        return text;
    }

    /// Whether it tells a node the address on which it listens.
    boolean tellsHost() {
        return aboutTheNode(text).stream()
                .anyMatch(it -> it.equals("ip") || it.startsWith("listen:"));
    }

    /// Whether it tells a node the mere number of one of its ports.
    boolean tellsPort() {
        return aboutTheNode(text).stream().anyMatch(ports::contains);
    }

    /// The placeholders without those that are only about other nodes.
    private List<String> aboutTheNode(String format) {
        List<String> found = new ArrayList<>();
        var _ =
                replace(
                        format,
                        typed -> {
                            String[] words = typed.split(":", 2);
                            found.addAll(
                                    words.length == 2 && includesOwnNode(words[0])
                                            ? aboutTheNode(words[1])
                                            : List.of(typed));
                            return typed;
                        });
        return found;
    }

    String fill(Placement place) {
        return fill(place, place);
    }

    /// @param leader the node that leads, as seen from this machine
    String fill(Placement place, Placement leader) {
        return replace(text, typed -> value(typed, place.id(), place, leader));
    }

    /// @param node whose value it is, as the one at this place knows it
    private String value(String typed, NodeId node, Placement place, Placement leader) {
        String[] words = typed.split(":", 2);
        return switch (words.length == 1 ? typed : words[0] + ":") {
            case "id" -> node.name();
            case "n" -> number(node, place);
            case "wipes" -> Integer.toString(place.countWipes(node));
            case "ip" -> host(node, place);
            case "folder" -> place.directory().toString();
            case "data" -> place.data().toString();
            case "here" -> here.toString();
            case "java" -> JAVA;
            case "listen:" -> listen(node, place, words[1]).toString();
            case "leader:" -> leader.address(words[1]).toString();
            case "address:" -> place.address(node, words[1]).toString();
            case "peers:", "others:", "each_peer:", "each_other:" ->
                    listed(words[0], node, place)
                            .map(one -> replace(words[1], it -> value(it, one, place, leader)))
                            .collect(Collectors.joining(separator(words[0], words[1])));
            default -> Integer.toString(listen(node, place, typed).port());
        };
    }

    private static Stream<NodeId> listed(String list, NodeId node, Placement place) {
        return place.members().stream().filter(one -> includesOwnNode(list) || !one.equals(node));
    }

    private static boolean includesOwnNode(String list) {
        return list.equals("peers") || list.equals("each_peer");
    }

    private static String separator(String list, String format) {
        if (!list.startsWith("each_")) {
            return ",";
        }
        return format.endsWith("\n") ? "" : " ";
    }

    /// Fills the words of a command.
    static List<String> command(List<Template> words, Placement place, Placement leader) {
        return words.stream().flatMap(word -> word.arguments(place, leader)).toList();
    }

    /// The format is split before it is filled, because a path may contain spaces.
    private Stream<String> arguments(Placement place, Placement leader) {
        if (!text.matches("(?s)\\{each_(peer|other):.*") || end(text, 0) < text.length() - 1) {
            return Stream.of(fill(place, leader));
        }
        String[] words = text.substring(1, text.length() - 1).split(":", 2);
        return listed(words[0], place.id(), place)
                .flatMap(one ->
                        Stream.of(words[1].strip().split(" +"))
                                .map(format ->
                                        replace(format, it -> value(it, one, place, leader))));
    }

    private static String number(NodeId node, Placement place) {
        int index = List.copyOf(place.members()).indexOf(node);
        return index < 0 ? node.name().substring(1) : Integer.toString(index + 1);
    }

    /// A node without ports has only its name.
    private static String host(NodeId node, Placement place) {
        if (place.listen().isEmpty()) {
            return node.name();
        }
        boolean takesClients = place.listen().containsKey(TestedSystem.CLIENT);
        return listen(node, place, takesClients ? TestedSystem.CLIENT : place.listen().firstKey())
                .host();
    }

    /// For other nodes, only the address at which they are reached is known.
    private static Address listen(NodeId node, Placement place, String port) {
        return node.equals(place.id()) ? place.listen(port) : place.address(node, port);
    }

    /// The command of a check or of `install`, whose only placeholder is `{java}`.
    static List<String> program(List<String> words) {
        return words.stream().map(word -> word.replace("{java}", JAVA)).toList();
    }
}
