package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.ordeal.descriptions.yaml.LeaderAnswer.Meaning;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Placement;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads an answer to the leader query. Each component is a JSON pointer, or empty for the usual field names.
///
/// @param result the leader, or the role of the node that answers
/// @param id the ID of the node that answers, for IDs that the system makes up
record LeaderFormat(String result, String term, String id) {
    static final LeaderFormat DEFAULT = new LeaderFormat("", "", "");

    private static final Pattern YES =
            Pattern.compile(
                    "(?i)^(t|y|ok)$|(?<![a-z])(true|yes|leading|master|primary)(?![a-z])|(state\\W+|mode\\W+|role\\W+)leader|leader[\\s.!\"']*$");
    private static final Pattern NO =
            Pattern.compile(
                    "(?i)\\b(false|no|not|none|null|unknown|follower|candidate|learner|observer|replica|secondary"
                            + "|standby|slave|backup)\\b");
    private static final Pattern OTHER_ROLE =
            Pattern.compile(
                    "(?i)^[fn]$|follow|candidate|looking|electing|starting|shutdown|nonvoter|no[nt]?[_-]?leader");
    private static final Pattern NOBODY = Pattern.compile("(?i)0|-1|none|null|unknown|nobody");

    /// An empty value as programs print it: `""`, `[]`, `-`, `<nil>`.
    private static final Pattern EMPTY =
            Pattern.compile("[\\p{Punct}\\s]*(nil|undefined)?\\p{Punct}*");

    // Field names are compared without case, dashes and underscores.
    private static final String IS_LEADER = "isleader";
    private static final List<String> LEADER_FIELDS =
            List.of(
                    "leader",
                    "leaderid",
                    "currentleader",
                    "lead",
                    "leadername",
                    "leaderaddr",
                    "leaderaddress");
    private static final List<String> ROLE_FIELDS =
            List.of(IS_LEADER, "role", "state", "raftstate");
    private static final List<String> TERM_FIELDS = List.of("term", "currentterm", "raftterm");
    private static final List<String> ID_FIELDS =
            List.of("id", "nodeid", "serverid", "replicaid", "me", "self");

    LeaderAnswer read(String text, Placement node, NodeIdentities identities) {
        if (result.isEmpty() && !text.startsWith("{")) {
            Meaning meaning = ofLeader(text.replaceAll("^\"|\"$", ""), node, identities);
            return new LeaderAnswer(meaning == Meaning.UNCLEAR ? ofRole(text) : meaning, 0);
        }
        JsonNode json = parse(text);
        JsonNode fields =
                result.isEmpty()
                        ? unwrapped(json)
                        : json.at(result.substring(0, result.lastIndexOf('/')));
        JsonNode ownId = id.isEmpty() ? firstField(fields, ID_FIELDS) : json.at(id);
        Map<String, JsonNode> values = new LinkedHashMap<>();
        if (result.isEmpty()) {
            Stream.concat(LEADER_FIELDS.stream(), ROLE_FIELDS.stream())
                    .forEach(name -> values.put(name, field(fields, name)));
            values.values().removeIf(JsonNode::isMissingNode);
        } else {
            values.put(normalized(result.substring(result.lastIndexOf('/') + 1)), json.at(result));
        }
        List<Meaning> meanings =
                values.entrySet().stream()
                        .map(value ->
                                ofField(value.getKey(), value.getValue(), ownId, node, identities))
                        .toList();
        return new LeaderAnswer(
                combined(meanings),
                (term.isEmpty() ? firstField(fields, TERM_FIELDS) : json.at(term)).asLong());
    }

    /// Some leaders leave the name of the leader empty, and some deposed ones keep their own name there.
    private static Meaning combined(List<Meaning> meanings) {
        boolean isDenied = meanings.contains(Meaning.DOES_NOT_LEAD);
        return meanings.stream()
                .filter(meaning -> !(isDenied && meaning == Meaning.LEADS))
                .min(Comparator.naturalOrder())
                .orElse(Meaning.UNRELATED);
    }

    private static Meaning ofField(
            String name,
            JsonNode value,
            JsonNode ownId,
            Placement node,
            NodeIdentities identities) {
        if (value.isMissingNode()) {
            return Meaning.UNCLEAR;
        }
        String text = textOf(value);
        if (name.equals(IS_LEADER) && text.matches("[01]")) {
            return text.equals("1") ? Meaning.LEADS : Meaning.DOES_NOT_LEAD;
        }
        if (ROLE_FIELDS.contains(name)) {
            // A state of "ok" is about the node's health.
            return text.equalsIgnoreCase("ok") ? Meaning.UNCLEAR : ofRole(text);
        }
        String own = textOf(ownId);
        if (!own.isEmpty() && !ownId.isNull() && own.equals(text)) {
            return Meaning.LEADS;
        }
        Meaning meaning = ofLeader(text, node, identities);
        // The node's own ID overrules a guess by number, since the system may count differently.
        if (meaning == Meaning.LEADS
                && !own.isEmpty()
                && own.replaceAll("\\d", "").equals(text.replaceAll("\\d", ""))
                && !text.contains(":")) {
            return Meaning.FOLLOWS;
        }
        return meaning == Meaning.UNCLEAR ? ofRole(text) : meaning;
    }

    private static Meaning ofLeader(String text, Placement node, NodeIdentities identities) {
        Set<NodeId> named = identities.identifiedBy(text, node);
        if (named.size() == 1) {
            return named.contains(node.id()) ? Meaning.LEADS : Meaning.FOLLOWS;
        }
        return EMPTY.matcher(text).matches() || NOBODY.matcher(text).matches()
                ? Meaning.KNOWS_NOBODY
                : Meaning.UNCLEAR;
    }

    private static Meaning ofRole(String text) {
        if (NO.matcher(text).find() || OTHER_ROLE.matcher(text).find()) {
            return Meaning.DOES_NOT_LEAD;
        }
        return YES.matcher(text).find() ? Meaning.LEADS : Meaning.UNCLEAR;
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /// The content of an envelope such as `{"Ok": {…}}`.
    private static JsonNode unwrapped(JsonNode json) {
        boolean isEnvelope =
                json.size() == 1
                        && json.iterator().next().isObject()
                        && firstField(json, LEADER_FIELDS).isMissingNode();
        return isEnvelope ? unwrapped(json.iterator().next()) : json;
    }

    /// All values in it, without the names of their fields.
    private static String textOf(JsonNode value) {
        return value.isValueNode()
                ? value.asText()
                : value.valueStream()
                        .map(LeaderFormat::textOf)
                        .collect(Collectors.joining(" "))
                        .strip();
    }

    private static JsonNode firstField(JsonNode json, List<String> names) {
        return names.stream()
                .map(name -> field(json, name))
                .filter(value -> !value.isMissingNode())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static JsonNode field(JsonNode json, String name) {
        return json.properties().stream()
                .filter(field -> normalized(field.getKey()).equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static String normalized(String name) {
        return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
    }
}
