package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter.Inclusion;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.ordeal.checker.io.TextFiles;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.workloads.migration.PlanMigration;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.Workload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Writes and reads `plan.json`, the text form of a scenario. This class maps the scenario to JSON, and [PlanText] lays out the file.
///
/// The names of record components are the names of the fields, so a new component or kind of fault needs no change here. Increase
/// [#VERSION] if an older Ordeal would misread the new form. [PlanMigration] converts the plans of older versions.
public final class PlanJson {
    static final int VERSION = 12;

    /// Injections whose names in plans differ from their class names.
    private static final Map<String, String> STORED_NAMES =
            Map.of("powerloss", "unpowered", "clockskew", "mistimed", "storm", "stormed");

    static final ObjectMapper JSON =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                    .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .defaultSetterInfo(
                            JsonSetter.Value.forContentNulls(Nulls.FAIL).withValueNulls(Nulls.FAIL))
                    .addMixIn(Strike.class, StrikeFields.class)
                    .addMixIn(Trigger.class, TriggerFields.class)
                    .addMixIn(Arrival.class, ArrivalFields.class)
                    .addMixIn(Episode.class, EpisodeFields.class)
                    .addMixIn(Injection.class, Injections.class)
                    .addMixIn(Operation.class, OperationFields.class)
                    .addMixIn(Fault.class, NamedFault.class)
                    .addMixIn(Workload.class, NamedWorkload.class)
                    .addModule(words())
                    .build();

    private PlanJson() {}

    private record PlanFile(
            int version,
            DiskKind disk,
            @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL)
                    @Nullable Timing timing,
            SpecJson spec,
            ObjectNode rules,
            JsonNode conditions,
            List<Delivery> deliveries,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RequestedFault> requestedFaults,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long optionalUntilNanos,
            List<Strike> strikes,
            List<Arrival> arrivals,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Episode> episodes,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Operation> demands,
            @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL)
                    GeneratedDemands.@Nullable Generator generatedDemands,
            List<Operation> finalReads) {}

    /// Allows null for this component only.
    interface StrikeFields {
        @JsonSetter(nulls = Nulls.SET)
        @Nullable Course course();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable Moment moment();

        @JsonSetter(nulls = Nulls.SET)
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Trigger trigger();

        @JsonSetter(nulls = Nulls.SET)
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Primary primary();
    }

    interface TriggerFields {
        @JsonSetter(nulls = Nulls.SET)
        @Nullable NodeId node();
    }

    interface ArrivalFields {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Retry> retries();
    }

    /// The parts that an episode lacks are left out.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    interface EpisodeFields {
        @JsonSetter(nulls = Nulls.SET)
        Episode.@Nullable Request first();

        @JsonSetter(nulls = Nulls.SET)
        Episode.@Nullable Disruption disruption();

        @JsonSetter(nulls = Nulls.SET)
        Episode.@Nullable Recovery recovery();
    }

    /// Writes the kind of an injection, which [#words] derives from its class name.
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    interface Injections {}

    /// The names of the history. A missing key or value is left out.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    interface OperationFields {
        @JsonProperty("value")
        Object argument();
    }

    interface NamedFault {
        @JsonValue
        String text();
    }

    interface NamedWorkload {
        @JsonValue
        String name();
    }

    /// For the types that are written as one word, and for operations and courses.
    private static SimpleModule words() {
        SimpleModule words = new SimpleModule();
        for (Class<?> type :
                List.of(
                        NodeId.class,
                        Duration.class,
                        LocalDate.class,
                        ClusterKind.class,
                        DiskKind.class)) {
            words.addSerializer(type, ToStringSerializer.instance);
        }
        words.addDeserializer(NodeId.class, word(NodeId::new));
        words.addDeserializer(Fault.class, deserializer(PlanJson::fault));
        words.addDeserializer(Duration.class, word(Duration::parse));
        words.addDeserializer(LocalDate.class, word(LocalDate::parse));
        words.addDeserializer(Workload.class, deserializer(PlanJson::workload));
        words.addDeserializer(
                ClusterKind.class, word(it -> known(ClusterKind.named(it), "cluster", it)));
        words.addDeserializer(
                DiskKind.class, word(it -> known(DiskKind.named(it), "kind of disk", it)));
        words.addDeserializer(Operation.class, deserializer(PlanJson::operation));
        words.addSerializer(Course.class, new CourseSerializer());
        words.addDeserializer(Course.class, deserializer(PlanJson::course));
        // ConditionsJson reads it first, because only the system knows its type.
        words.addDeserializer(
                Tuning.class, deserializer((json, context) -> (Tuning) json.getEmbeddedObject()));
        for (Class<?> injection : Injection.class.getPermittedSubclasses()) {
            String name = injection.getSimpleName().toLowerCase(Locale.ROOT);
            words.registerSubtypes(new NamedType(injection, STORED_NAMES.getOrDefault(name, name)));
        }
        return words;
    }

    private static <T> JsonDeserializer<T> word(Function<String, T> read) {
        return deserializer((json, context) -> read.apply(text(json)));
    }

    private static String text(JsonParser json) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw JsonMappingException.from(json, "expected a text, not " + json.getText());
        }
        return json.getText();
    }

    /// Reads the name of a fault. The attribute [OwnFaults] supplies those that the plan's system defines.
    private static Fault fault(JsonParser json, DeserializationContext context) throws IOException {
        return context.getAttribute(OwnFaults.class) instanceof OwnFaults own
                ? Faults.named(text(json), own::read)
                : Faults.named(text(json));
    }

    /// The faults that the system of a plan defines. Its description is read when a plan first names one.
    private static final class OwnFaults {
        private final JsonNode spec;
        private @Nullable List<Fault> faults;

        OwnFaults(JsonNode spec) {
            this.spec = spec;
        }

        List<Fault> read() {
            if (faults == null) {
                ClusterKind kind =
                        ClusterKind.named(spec.path("cluster").asText()).orElse(ClusterKind.SIM);
                faults =
                        KnownSystems.named(spec.path("system").asText())
                                .map(kind::running)
                                .map(Faults::ownOf)
                                .orElse(List.of());
            }
            return faults;
        }
    }

    /// Reads the name of a workload, or takes the object that [#embedTestWorkload] has put in its place.
    private static Workload workload(JsonParser json, DeserializationContext context)
            throws IOException {
        return json.getEmbeddedObject() instanceof Workload ofTest
                ? ofTest
                : word(it -> known(Workload.named(it), "workload", it)).deserialize(json, context);
    }

    /// Replaces the name of a workload that only the plan's test has by that workload.
    private static void embedTestWorkload(ObjectNode json) {
        if (json.path("spec") instanceof ObjectNode spec) {
            JavaTest.named(spec.path("system").asText())
                    .flatMap(JavaTest::testWorkload)
                    .filter(own -> own.name().equals(spec.path("workload").asText()))
                    .ifPresent(own -> spec.putPOJO("workload", own));
        }
    }

    private interface Reading<T> {
        T read(JsonParser json, DeserializationContext context) throws IOException;
    }

    private static <T> JsonDeserializer<T> deserializer(Reading<T> reading) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context)
                    throws IOException {
                try {
                    return reading.read(json, context);
                } catch (RuntimeException e) {
                    throw JsonMappingException.from(json, String.valueOf(e.getMessage()));
                }
            }
        };
    }

    private static Operation operation(JsonParser parser, DeserializationContext context)
            throws IOException {
        JsonNode tree = context.readTree(parser);
        String f = null;
        String key = null;
        Object value = null;
        for (Map.Entry<String, JsonNode> field : tree.properties()) {
            String name = field.getKey();
            if (name.equals("f") && field.getValue().isTextual()) {
                f = field.getValue().textValue();
            } else if (name.equals("key") && field.getValue().isTextual()) {
                key = field.getValue().textValue();
            } else if (name.equals("value") && !field.getValue().isNull()) {
                value = JSON.convertValue(field.getValue(), Object.class);
            } else {
                throw new IllegalArgumentException(
                        "an operation has no " + name + " " + field.getValue());
            }
        }
        if (f == null || f.isEmpty()) {
            throw new IllegalArgumentException("an operation needs its \"f\"");
        }
        return new Operation(f, key, value);
    }

    /// Writes a course as a single injection if that lasts as long as the strike, otherwise as a list of steps.
    private static final class CourseSerializer extends JsonSerializer<Course> {
        @Override
        public void serialize(Course course, JsonGenerator json, SerializerProvider provider)
                throws IOException {
            Course.Step first = course.steps().getFirst();
            boolean single = course.steps().size() == 1 && first.spansStrike();
            json.writeObject(single ? first.injection() : course.steps());
        }
    }

    private static Course course(JsonParser parser, DeserializationContext context)
            throws IOException {
        return parser.currentToken() == JsonToken.START_ARRAY
                ? new Course(List.of(context.readValue(parser, Course.Step[].class)))
                : Course.of(context.readValue(parser, Injection.class));
    }

    private static <T> T known(Optional<T> found, String what, String name) {
        String problem = "there is no " + what + " \"" + name + "\"";
        return found.orElseThrow(() -> new IllegalArgumentException(problem));
    }

    /// Returns the text of a plan. Prefer [#write(Scenario, Path)] for one that may be long.
    public static String write(Scenario scenario) {
        StringWriter text = new StringWriter();
        try {
            PlanText.write(toTree(scenario), text);
        } catch (IOException e) {
            throw new IllegalStateException("this plan cannot be written", e);
        }
        return text.toString();
    }

    /// Writes a plan to a file, without holding its text in memory.
    public static void write(Scenario scenario, Path file) {
        try {
            write(toTree(scenario), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the [tree][#toTree] of a plan, to which another kind of file may have added fields.
    public static void write(ObjectNode plan, Path file) throws IOException {
        PlanText.write(plan, Files.newBufferedWriter(file));
    }

    /// Describes the settings of a simulated system and of its surroundings for a reader, under the names that a plan has for them.
    public static Map<String, String> describe(Conditions conditions) {
        return ConditionsJson.describe(conditions);
    }

    /// Converts a plan to a tree for [#write(ObjectNode, Path)]. Its arrivals are an embedded object, which becomes JSON only there.
    public static ObjectNode toTree(Scenario scenario) {
        RunPlan plan = scenario.plan();
        Optional<GeneratedDemands.Generator> generator =
                GeneratedDemands.generatorOf(plan.demands(), scenario.spec().workload());
        PlanFile file =
                new PlanFile(
                        VERSION,
                        scenario.disk(),
                        scenario.timing(),
                        SpecJson.of(scenario.spec()),
                        RulesJson.write(scenario.rules()),
                        ConditionsJson.tree(scenario.conditions()),
                        scenario.deliveries(),
                        plan.requests().entries(),
                        plan.requests().optionalUntilNanos(),
                        plan.strikes(),
                        /* arrivals= */ List.of(),
                        plan.episodes(),
                        generator.isPresent() ? List.of() : plan.demands(),
                        generator.orElse(null),
                        plan.finalReads());
        ObjectNode tree = JSON.valueToTree(file);
        PlanText.embedArrivals(tree, plan.arrivals());
        if (!scenario.spec().cluster().hasDiskKinds()) {
            tree.remove("disk");
        }
        if (scenario.rules().equals(RunRules.DEFAULT)) {
            tree.remove("rules");
        }
        return tree;
    }

    /// Reads a scenario from the text of a `plan.json`.
    ///
    /// @throws IllegalArgumentException with a message of one line that names the problem and its place
    public static Scenario read(String text) {
        return read(parse(text));
    }

    /// Reads a scenario from a file, as [#read(String)] does from its text.
    public static Scenario read(Path file) throws IOException {
        return read(parse(file));
    }

    /// Reads a scenario from a [parsed][#parse] plan, which it modifies.
    public static Scenario read(ObjectNode json) {
        PlanMigration.migrate(json, JSON);
        embedTestWorkload(json);
        try {
            Optional<List<Arrival>> arrivals = PlanText.takeArrivals(json);
            PlanFile it =
                    JSON.reader()
                            .withAttribute(OwnFaults.class, new OwnFaults(json.path("spec")))
                            .treeToValue(completed(json), PlanFile.class);
            RunSpec spec = it.spec.toSpec();
            Tuning tuning = SimulatedSystems.tuning(spec.system());
            Conditions conditions = ConditionsJson.read(it.conditions, tuning.getClass());
            RunPlan plan =
                    new RunPlan(
                            arrivals.orElse(it.arrivals),
                            it.strikes,
                            demands(it, spec.workload()),
                            it.finalReads,
                            it.episodes,
                            new FaultRequests(
                                    it.requestedFaults,
                                    /* mayAddStrikes= */ false,
                                    it.optionalUntilNanos));
            return new Scenario(
                            spec,
                            conditions,
                            it.deliveries,
                            plan,
                            it.disk,
                            it.timing,
                            RulesJson.read(it.rules))
                    .enablingTriggers();
        } catch (JacksonException e) {
            throw new IllegalArgumentException(problem(e), e);
        }
    }

    /// Reads a field that another kind of file adds to a plan, as strictly as the plan itself.
    public static <T> T readField(String name, JsonNode value, TypeReference<T> type) {
        try {
            return JSON.treeToValue(value, JSON.constructType(type));
        } catch (JacksonException e) {
            throw new IllegalArgumentException(name + ": " + problem(e), e);
        }
    }

    private static List<Operation> demands(PlanFile file, Workload workload) {
        if (file.generatedDemands == null) {
            return file.demands;
        }
        if (!file.demands.isEmpty()) {
            throw new IllegalArgumentException(
                    "a plan has either demands or generatedDemands, not both");
        }
        return file.generatedDemands.generate(workload);
    }

    /// Adds what a plan leaves out: empty lists, and the fields that have their default value.
    private static JsonNode completed(ObjectNode plan) {
        plan.putIfAbsent("disk", TextNode.valueOf(DiskKind.LENIENT.toString()));
        complete(plan.path("strikes"), "moment", NullNode.instance);
        complete(plan.path("strikes"), "trigger", NullNode.instance);
        complete(plan.path("strikes"), "primary", NullNode.instance);
        completeTriggers(plan.path("strikes").findValues("trigger"));
        complete(plan.path("arrivals"), "retries", JSON.createArrayNode());
        completeEpisodes(plan);
        plan.putIfAbsent("timing", NullNode.instance);
        if (plan.path("timing") instanceof ObjectNode timing) {
            timing.putIfAbsent("startsFast", timing.booleanNode(false));
            timing.putIfAbsent("sleepsWhenIdle", timing.booleanNode(false));
            timing.putIfAbsent("loadTimeoutNanos", timing.numberNode(0));
            timing.putIfAbsent("backsOff", timing.booleanNode(false));
            timing.putIfAbsent("laterRounds", timing.arrayNode());
            complete(timing.path("laterRounds"), "purpose", timing.textNode(""));
            timing.putIfAbsent("idleSlack", timing.nullNode());
            timing.putIfAbsent("endsFaultsAtFailover", timing.booleanNode(false));
            timing.putIfAbsent("compilesInForeground", timing.booleanNode(false));
            timing.putIfAbsent("endsAtRecovery", timing.booleanNode(false));
        }
        plan.putIfAbsent("requestedFaults", JSON.createArrayNode());
        plan.putIfAbsent("optionalUntilNanos", plan.numberNode(0));
        plan.putIfAbsent("demands", JSON.createArrayNode());
        plan.putIfAbsent("generatedDemands", NullNode.instance);
        plan.putIfAbsent("rules", JSON.createObjectNode());
        if (plan.path("spec") instanceof ObjectNode spec) {
            SpecJson.complete(spec);
        }
        return plan;
    }

    /// A trigger that a user writes needs only its event.
    private static void completeTriggers(List<JsonNode> triggers) {
        complete(triggers, "node", NullNode.instance);
        complete(triggers, "nth", IntNode.valueOf(1));
        for (String number : List.of("diskCalls", "delayNanos")) {
            complete(triggers, number, IntNode.valueOf(0));
        }
        for (String flag : List.of("after", "inStart", "inRelay")) {
            complete(triggers, flag, BooleanNode.FALSE);
        }
    }

    private static void completeEpisodes(ObjectNode plan) {
        plan.putIfAbsent("episodes", JSON.createArrayNode());
        JsonNode episodes = plan.path("episodes");
        complete(episodes, "purpose", TextNode.valueOf(""));
        for (String part : List.of("first", "disruption", "recovery")) {
            complete(episodes, part, NullNode.instance);
        }
        for (String part : List.of("before", "during", "after", "reads")) {
            complete(episodes, part, JSON.createArrayNode());
        }
        complete(episodes.findValues("strike"), "trigger", NullNode.instance);
        complete(episodes.findValues("strike"), "primary", NullNode.instance);
    }

    private static void complete(Iterable<JsonNode> list, String field, JsonNode value) {
        for (JsonNode each : list) {
            if (each instanceof ObjectNode fields) {
                fields.putIfAbsent(field, value);
            }
        }
    }

    /// Parses the text of a plan into a tree for [#read(ObjectNode)].
    ///
    /// @throws IllegalArgumentException if it is not a plan, or has a version that this class does not read
    public static ObjectNode parse(String text) {
        try {
            return parse(new BufferedReader(new StringReader(text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Parses a file as [#parse(String)] does, without holding its text in memory.
    public static ObjectNode parse(Path file) throws IOException {
        try (BufferedReader text = TextFiles.open(Files.newInputStream(file))) {
            return parse(text);
        }
    }

    private static ObjectNode parse(BufferedReader text) throws IOException {
        ObjectNode plan;
        try {
            plan = PlanText.read(text);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("this is not a plan: " + problem(e), e);
        }
        JsonNode version = plan.path("version");
        if (!version.isIntegralNumber()) {
            throw new IllegalArgumentException(
                    "this is not a plan: it does not begin with its version");
        }
        if (version.longValue() < PlanMigration.MIN_VERSION || version.longValue() > VERSION) {
            throw new IllegalArgumentException(
                    "this plan has version %s, but this Ordeal reads only versions %s to %s"
                            .formatted(version, PlanMigration.MIN_VERSION, VERSION));
        }
        return plan;
    }

    /// Whether a plan file has an older version than the one that this class writes. It reads no further than to the version.
    public static boolean isOlder(Path file) throws IOException {
        try (JsonParser json = JSON.createParser(file.toFile())) {
            JsonParser version =
                    new FilteringParserDelegate(
                            json,
                            new JsonPointerBasedFilter("/version"),
                            Inclusion.ONLY_INCLUDE_ALL,
                            /* allowMultipleMatches= */ false);
            return version.nextToken() == JsonToken.VALUE_NUMBER_INT
                    && version.getLongValue() < VERSION;
        }
    }

    /// Describes an error in one line, with its place in the file.
    static String problem(JacksonException e) {
        String where = e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ";
        if (e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
            where = path(mapping);
        }
        // If the constructor of a record threw an exception, its message explains the problem best.
        String why =
                e.getCause() instanceof IllegalArgumentException refused
                        ? String.valueOf(refused.getMessage())
                        : e.getOriginalMessage()
                                .replaceFirst(
                                        "^Missing creator property ('.*?').*", "$1 is missing");
        return where + why.lines().findFirst().orElse("");
    }

    /// `strikes[3].fault: `.
    private static String path(JsonMappingException e) {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : e.getPath()) {
            String field = step.getFieldName();
            path.append(field == null ? "[" + step.getIndex() + "]" : "." + field);
        }
        return path.substring(1) + ": ";
    }
}
