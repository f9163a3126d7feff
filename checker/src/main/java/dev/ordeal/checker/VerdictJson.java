package dev.ordeal.checker;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.io.Library;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Writes and reads a judgement as `verdict.json`. Its keys are stable: `verdict`, `sentence`, `exitCode`, `findings` with `check`,
/// `verdict`, `sentence`, `evidence` (or `progress`) and `details`, and `witnesses` with `key` and `order`. [Verification][dev.ordeal.checker.judge.Verification] needs
/// these.
public final class VerdictJson {
    static {
        Library.requireJackson();
    }

    private static final ObjectMapper MAPPER =
            JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .addModule(new SimpleModule().addSerializer(new LowerCase()))
                    .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
                    .build();

    /// Jackson's own feature writes Turkish letters for users of that language.
    private static final class LowerCase extends ToStringSerializerBase {
        LowerCase() {
            super(Enum.class);
        }

        @Override
        public String valueToString(Object constant) {
            return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String UNKNOWN_OUTCOMES = "unknownOutcomes";

    /// The first name, which other people's programs read. The first releases have only this one.
    private static final String FATES = "fates";

    private static final String REASON = "undecidedReason";

    private static final String COMPARED = "compared";

    /// The details that are no figures.
    private static final Set<String> OTHER_DETAILS =
            Set.of("model", "engine", "engines", "millis", "keys", "warnings", COMPARED, REASON);

    private VerdictJson() {}

    /// The judgement as a JSON tree.
    public static ObjectNode toJson(Judgement judgement) {
        ObjectNode json = MAPPER.createObjectNode();
        Verdict verdict = judgement.verdict();
        json.put("verdict", verdict.label());
        json.put("sentence", verdict.sentence());
        json.put("exitCode", verdict.exitCode());
        ArrayNode findings = json.putArray("findings");
        for (Finding finding : judgement.findings()) {
            ObjectNode node = findings.addObject();
            node.put("check", finding.check());
            node.put("verdict", finding.verdict().label());
            node.put("sentence", finding.verdict().sentence());
            if (finding.isNotExercised()) {
                node.put("exercised", false);
            }
            switch (finding.verdict()) {
                case Verdict.Valid valid -> {
                    bounds(node, valid.bounds());
                    witnesses(node, valid.witnesses());
                }
                case Verdict.Violated violated ->
                        evidence(node.putArray("evidence"), violated.evidence());
                case Verdict.Undecided undecided ->
                        evidence(node.putArray("progress"), undecided.progress());
            }
            if (!finding.rules().isEmpty()) {
                node.set("rules", MAPPER.valueToTree(finding.rules()));
            }
            details(node.putObject("details"), finding.details());
        }
        return json;
    }

    private static void details(ObjectNode node, Details details) {
        if (details.model() != null) {
            node.put("model", details.model());
        }
        details.figures().forEach((name, value) -> node.set(name, MAPPER.valueToTree(value)));
        if (details.keys().isEmpty() && details.engines().size() == 1) {
            node.put("engine", details.engines().firstKey());
        } else if (!details.engines().isEmpty()) {
            node.set("engines", MAPPER.valueToTree(details.engines()));
        }
        if (details.time() != null) {
            node.put("millis", details.time().toMillis());
        }

        if (!details.warnings().isEmpty()) {
            node.set("warnings", MAPPER.valueToTree(details.warnings()));
        }
        if (details.compared() != null) {
            ObjectNode counts = node.putObject(COMPARED);
            details.compared()
                    .counts()
                    .forEach((unit, count) ->
                            counts.put(unit.name().toLowerCase(Locale.ROOT), count));
        }
        if (details.reason() != null) {
            node.set(REASON, MAPPER.valueToTree(details.reason()));
        }
        if (details.keys().isEmpty()) {
            return;
        }
        ArrayNode keys = node.putArray("keys");
        for (KeyResult result : details.keys()) {
            ObjectNode key = keys.addObject();
            key.set("key", MAPPER.valueToTree(result.key() == null ? "" : result.key()));
            key.put("operations", result.operations());
            key.put("verdict", result.state().label());
            KeyResult.Furthest furthest = result.furthest();
            if (furthest != null) {
                key.put("prefix", furthest.order().length);
                key.set("order", MAPPER.valueToTree(furthest.order()));
                key.set("stuck", MAPPER.valueToTree(furthest.stuck()));
                key.set("last", MAPPER.valueToTree(furthest.last()));
                key.put("earliest", furthest.endsAtEvidence());
            }
            key.put("engine", result.engine());
            key.put("why", result.why());
            key.put("millis", result.time().toMillis());
        }
    }

    private static void evidence(ArrayNode array, List<Evidence> evidence) {
        for (Evidence piece : evidence) {
            ObjectNode node = MAPPER.valueToTree(piece);
            node.set(FATES, node.get(UNKNOWN_OUTCOMES));
            array.add(node);
        }
    }

    private static void bounds(ObjectNode node, List<Bound> bounds) {
        for (Bound bound : bounds) {
            node.withArrayProperty("bounds")
                    .addObject()
                    .put("kind", bound.kind().id())
                    .put("sentence", bound.sentence());
        }
    }

    private static void witnesses(ObjectNode node, List<Witness> witnesses) {
        if (witnesses.isEmpty()) {
            return;
        }
        ArrayNode array = node.putArray("witnesses");
        for (Witness witness : witnesses) {
            ObjectNode one = array.addObject();
            one.set("key", MAPPER.valueToTree(witness.key()));
            // Without an object for each number, because there may be ten million.
            one.putPOJO("order", witness.order());
        }
    }

    public static void write(Path file, Judgement judgement) {
        try {
            MAPPER.writeValue(file.toFile(), toJson(judgement));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns what [#write] would put into a file.
    public static String format(Judgement judgement) {
        try {
            return MAPPER.writeValueAsString(toJson(judgement));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads what [#format] has returned.
    public static Judgement parse(String text) {
        try {
            return judgement(MAPPER.readTree(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A recorded verdict.
    ///
    /// @param path of the judged input, if the file has several verdicts; otherwise empty
    /// @param verdict the recorded overall verdict, which should follow from the findings
    public record Recorded(String path, String verdict, Judgement judgement) {}

    /// Reads a file with one verdict.
    ///
    /// @throws IllegalArgumentException if the file is not a verdict
    public static Judgement read(Path file) {
        List<Recorded> all = readAll(file);
        if (all.size() != 1) {
            throw new IllegalArgumentException(file + " has " + all.size() + " verdicts");
        }
        return all.getFirst().judgement;
    }

    /// Reads verdicts that [#write] wrote, one after the other.
    ///
    /// @throws IllegalArgumentException if one of them is not a verdict
    public static List<Recorded> readAll(Path file) {
        List<Recorded> all = new ArrayList<>();
        try (MappingIterator<JsonNode> verdicts =
                MAPPER.readerFor(JsonNode.class).readValues(file.toFile())) {
            while (verdicts.hasNextValue()) {
                JsonNode json = verdicts.nextValue();
                String verdict = json.path("verdict").asText();
                all.add(new Recorded(json.path("path").asText(), verdict, judgement(json)));
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    file + " is not a verdict: " + e.getOriginalMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " is not a verdict: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    private static Judgement judgement(JsonNode json) {
        if (!json.path("findings").isArray()) {
            throw new IllegalArgumentException("it has no list of findings");
        }
        List<Finding> findings = new ArrayList<>();
        for (JsonNode node : json.path("findings")) {
            String check = node.path("check").asText();
            List<Rule> rules = list(node.path("rules"), Rule[].class);
            findings.add(new Finding(check, verdict(node), rules, details(node.path("details"))));
        }
        return new Judgement(findings);
    }

    private static Details details(JsonNode node) {
        Map<String, Object> figures = new LinkedHashMap<>();
        for (var detail : node.properties()) {
            if (!OTHER_DETAILS.contains(detail.getKey()) && !detail.getValue().isNull()) {
                figures.put(detail.getKey(), MAPPER.convertValue(detail.getValue(), Object.class));
            }
        }
        TreeMap<String, Integer> engines = new TreeMap<>();
        if (node.has("engine")) {
            engines.put(node.path("engine").asText(), 1);
        }
        node.path("engines")
                .properties()
                .forEach(it -> engines.put(it.getKey(), it.getValue().asInt()));
        List<KeyResult> keys = node.path("keys").valueStream().map(VerdictJson::key).toList();
        return new Details(
                node.has("model") ? node.path("model").asText() : null,
                engines,
                node.has("millis") ? Duration.ofMillis(node.path("millis").asLong()) : null,
                keys,
                figures,
                new StoredWarnings(list(node.path("warnings"), String[].class)),
                MAPPER.convertValue(node.get(REASON), UndecidedReason.class),
                compared(node.path(COMPARED)));
    }

    private static @Nullable Compared compared(JsonNode node) {
        TreeMap<Unit, Long> counts = new TreeMap<>();
        for (Unit unit : Unit.values()) {
            JsonNode count = node.path(unit.name().toLowerCase(Locale.ROOT));
            if (count.isNumber()) {
                counts.put(unit, count.asLong());
            }
        }
        return counts.isEmpty() ? null : new Compared(counts);
    }

    private static KeyResult key(JsonNode node) {
        Object name = plain(node.get("key"));
        return new KeyResult(
                "".equals(name) ? null : name,
                node.path("operations").asInt(),
                KeyResult.State.valueOf(node.path("verdict").asText().toUpperCase(Locale.ROOT)),
                node.path("engine").asText(),
                node.path("why").asText(),
                Duration.ofMillis(node.path("millis").asLong()),
                node.has("order")
                        ? new KeyResult.Furthest(
                                order(node.path("order")),
                                list(node.path("stuck"), String[].class),
                                list(node.path("last"), KeyResult.Step[].class),
                                node.path("earliest").asBoolean(true))
                        : null);
    }

    /// The elements of an array, or none if there is no array.
    private static <T> List<T> list(JsonNode array, Class<T[]> type) {
        return array.isArray() ? List.of(MAPPER.convertValue(array, type)) : List.of();
    }

    private static int[] order(JsonNode array) {
        return MAPPER.convertValue(array, int[].class);
    }

    private static Verdict verdict(JsonNode finding) {
        String sentence = finding.path("sentence").asText();
        return switch (finding.path("verdict").asText()) {
            case "valid" ->
                    new Verdict.Valid(
                            sentence,
                            witnesses(finding.path("witnesses")),
                            bounds(finding.path("bounds")));
            case "violated" -> new Verdict.Violated(sentence, evidence(finding.path("evidence")));
            case "undecided" -> new Verdict.Undecided(sentence, evidence(finding.path("progress")));
            case String other ->
                    throw new IllegalArgumentException("it has an unknown verdict: " + other);
        };
    }

    private static List<Bound> bounds(JsonNode array) {
        return array.valueStream()
                .map(bound ->
                        new Bound(
                                Bound.Kind.withId(bound.path("kind").asText()),
                                bound.path("sentence").asText()))
                .toList();
    }

    private static List<Witness> witnesses(JsonNode array) {
        return array.valueStream()
                .map(it -> new Witness(plain(it.get("key")), order(it.path("order"))))
                .toList();
    }

    private static @Nullable Object plain(@Nullable JsonNode node) {
        Object value = node == null ? null : MAPPER.convertValue(node, Object.class);
        return value instanceof Integer number ? (Long) number.longValue() : value;
    }

    private static List<Evidence> evidence(JsonNode array) {
        List<Evidence> evidence = new ArrayList<>();
        for (JsonNode node : array) {
            ObjectNode piece = node.deepCopy();
            piece.putIfAbsent(UNKNOWN_OUTCOMES, piece.get(FATES));
            evidence.add(MAPPER.convertValue(piece, Evidence.class));
        }
        return evidence;
    }
}
