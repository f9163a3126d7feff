package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The names, numbers and addresses by which nodes refer to each other. In containers and network namespaces, these
/// are other addresses than those at which this machine reaches them. Thread-safe.
final class NodeIdentities {
    /// `2`, `node2`, `server-2`.
    private static final Pattern NUMBERED = Pattern.compile("(?:[A-Za-z][A-Za-z_-]*)?(\\d{1,5})");

    private final Map<NodeId, SortedMap<String, Address>> inside = new ConcurrentSkipListMap<>();
    private final Function<NodeId, List<String>> aliases;

    /// @param aliases the host names that a compose file gives a node, that of its service first
    NodeIdentities(Function<NodeId, List<String>> aliases) {
        this.aliases = aliases;
    }

    /// Notes the addresses that a node is told for itself.
    void launched(Placement node) {
        SortedMap<String, Address> own = node.addresses().get(node.id());
        if (own != null) {
            inside.put(node.id(), own);
        }
    }

    Map<NodeId, SortedMap<String, Address>> inside() {
        return Collections.unmodifiableMap(inside);
    }

    List<String> aliases(NodeId node) {
        return aliases.apply(node);
    }

    /// The nodes whose names or addresses are in a text.
    SortedSet<NodeId> mentionedIn(String text, Placement view) {
        return matching(
                view,
                node ->
                        containsName(text, node, view)
                                || addresses(node, view)
                                        .anyMatch(
                                                address -> containsWord(text, address.toString())));
    }

    /// The nodes that a value identifies: as in [#mentionedIn], or else by an alias, a host, a port or a number.
    SortedSet<NodeId> identifiedBy(String value, Placement view) {
        SortedSet<NodeId> mentioned = mentionedIn(value, view);
        if (!mentioned.isEmpty()) {
            return mentioned;
        }
        String port = value.replaceFirst("^(.*localhost)?:", "");
        OptionalInt number = numberIn(value);
        return Stream.<Predicate<NodeId>>of(
                        node ->
                                aliases(node).stream()
                                        .anyMatch(alias -> containsWord(value, alias)),
                        node ->
                                addresses(node, view)
                                        .anyMatch(address -> containsWord(value, address.host())),
                        node ->
                                addresses(node, view)
                                        .anyMatch(address ->
                                                port.equals(Integer.toString(address.port()))),
                        node -> number.isPresent() && number.equals(numberOf(node, view)))
                .map(isMeant -> matching(view, isMeant))
                .filter(nodes -> nodes.size() == 1)
                .findFirst()
                .orElse(mentioned);
    }

    /// Empty for a node with other ports than the one that has answered, because it is no peer of that.
    private OptionalInt numberOf(NodeId node, Placement view) {
        boolean isPeer =
                Objects.requireNonNull(view.addresses().get(node))
                        .keySet()
                        .equals(view.listen().keySet());
        return isPeer
                ? numberIn(aliases(node).stream().findFirst().orElse(node.name()))
                : OptionalInt.empty();
    }

    private static OptionalInt numberIn(String name) {
        Matcher numbered = NUMBERED.matcher(name);
        return numbered.matches()
                ? OptionalInt.of(Integer.parseInt(numbered.group(1)))
                : OptionalInt.empty();
    }

    private static SortedSet<NodeId> matching(Placement view, Predicate<NodeId> isMeant) {
        return view.addresses().keySet().stream()
                .filter(isMeant)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<Address> addresses(NodeId node, Placement view) {
        return Stream.of(view.addresses(), inside)
                .flatMap(known ->
                        known.getOrDefault(node, Collections.emptySortedMap()).values().stream());
    }

    /// Whether a node's name is there, alone or in an identity that ends with the count of its wipes, such as `n2-1`.
    private static boolean containsName(String text, NodeId node, Placement view) {
        return containsWord(
                text, node.name(), "(?:[-_.A-Za-z]+%s)?".formatted(view.countWipes(node)));
    }

    private static boolean containsWord(String text, String word) {
        return containsWord(text, word, "");
    }

    /// Whether the word is there, and not only as a part of a longer one.
    ///
    /// @param suffix a regular expression for what belongs to the word, too
    private static boolean containsWord(String text, String word, String suffix) {
        String alone = "(?<![\\w.-])" + Pattern.quote(word) + suffix + "(?![\\w-]|\\.\\w)";
        return text.contains(word) && Pattern.compile(alone).matcher(text).find();
    }
}
