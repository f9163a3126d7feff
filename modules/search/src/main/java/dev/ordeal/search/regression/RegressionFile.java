package dev.ordeal.search.regression;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.serial.Exposure;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.plan.NodeNames;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RestoredProperties;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.StoredSecrets;
import dev.ordeal.workloads.session.SystemSecrets;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The file of a [Regression], for the user's repository. It is a plan with a few more fields, roles in place of node names, and the path of
/// the description relative to the file. It has nothing of the machine: no absolute paths, variables or digests of images.
public final class RegressionFile {
    private static final String EXPECTS = "expects";
    private static final String ROLES = "roles";
    private static final String FAULTS = "injectedFaults";
    private static final String EXPOSURE = "exposure";
    private static final String PROPERTIES = "properties";
    private static final String FINGERPRINTS = "fingerprints";

    /// A fingerprint may depend on a secret, so a file keeps too few of its digits to confirm a guess.
    private static final int FINGERPRINT_DIGITS = 3;

    private RegressionFile() {}

    /// Creates the file and its directories.
    ///
    /// @throws IllegalArgumentException if the plan depends on a secret
    public static void write(Regression regression, Path file) throws IOException {
        Optional<JavaTest> test = JavaTest.named(regression.plan().spec().system());
        write(regression, test.map(RestoredProperties::of).orElse(TestProperties.NONE), file);
    }

    /// The same for a finding of a Java test that had these properties.
    public static void write(Regression regression, TestProperties properties, Path file)
            throws IOException {
        Map<String, String> fingerprints =
                JavaTest.named(regression.plan().spec().system())
                        .map(JavaTest::fingerprints)
                        .orElse(Map.of());
        Scenario plan = regression.plan();
        SystemSecrets.register(plan.spec().system());
        MaskedRegression.requireNoneIn(plan);
        ObjectNode json = StoredJson.JSON.createObjectNode();
        json.set(
                EXPECTS,
                StoredJson.JSON.valueToTree(
                        MaskedRegression.masked(Objects.requireNonNull(regression.expected()))));
        json.set(FAULTS, StoredJson.JSON.valueToTree(regression.faults()));
        json.set(ROLES, StoredJson.JSON.valueToTree(regression.roles().nodes()));
        if (regression.exposure() != null) {
            json.set(EXPOSURE, StoredJson.JSON.valueToTree(regression.exposure()));
        }
        json.setAll(PlanJson.toTree(plan));
        NodeNames.rename(json, regression.roles().byNode());
        if (!properties.equals(TestProperties.NONE)) {
            json.set(PROPERTIES, StoredJson.JSON.valueToTree(properties));
        }
        if (!fingerprints.isEmpty()) {
            json.set(FINGERPRINTS, StoredJson.JSON.valueToTree(shorten(fingerprints)));
        }

        Path directory = Files.createDirectories(parent(file)).toRealPath();
        Optional<Path> description = RunOrigin.descriptionOf(plan.spec());
        if (description.isPresent()) {
            Path target =
                    parent(description.get()).toRealPath().resolve(description.get().getFileName());
            json.withObjectProperty("spec").put("system", directory.relativize(target).toString());
        }
        PlanJson.write(json, file);
    }

    /// Reads a regression file, or any plan.
    ///
    /// @throws RecordException with the file and its problem
    public static Regression read(Path file) {
        return read(file, UnaryOperator.identity());
    }

    /// Reads it for another system.
    ///
    /// @param system maps the stored name of the system, or the path of its description, to the one to test
    public static Regression read(Path file, UnaryOperator<String> system) {
        if (!Files.isRegularFile(file)) {
            throw new RecordException(
                    "there is no plan " + file + ": name a run directory or a plan.json");
        }
        try {
            StoredSecrets.registerFor(file.toRealPath());
            ObjectNode json = PlanJson.parse(file);
            return read(json, system.apply(systemOf(json, file.toRealPath())));
        } catch (CharacterCodingException e) {
            throw new RecordException(file + ": this is not a plan: it is not text in UTF-8", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new RecordException(file + ": " + e.getMessage(), e);
        }
    }

    /// Returns the name of the system as a file has stored it, without looking that system up.
    ///
    /// @throws RecordException with the file and its problem
    public static String readSystem(Path file) {
        try {
            return PlanJson.parse(file).path("spec").path("system").asText();
        } catch (IOException | IllegalArgumentException e) {
            throw new RecordException("cannot read the plan " + file + ": " + e, e);
        }
    }

    /// Whether a file is a plan of a Java test. Why it cannot be read is left to [#read(Path)] to say.
    public static boolean isOfJavaTest(Path file) {
        try {
            return JavaTest.isName(readSystem(file));
        } catch (RecordException e) {
            return false;
        }
    }

    /// Returns the properties of the Java test that found the bug of a regression file; empty if the file is a bare plan.
    ///
    /// @throws RecordException with the file and its problem
    public static Optional<TestProperties> readProperties(Path file) {
        try {
            ObjectNode json = PlanJson.parse(file);
            if (!json.has(EXPECTS)) {
                return Optional.empty();
            }
            return Optional.of(
                    json.has(PROPERTIES)
                            ? StoredJson.JSON.treeToValue(
                                    json.get(PROPERTIES), TestProperties.class)
                            : TestProperties.NONE);
        } catch (IOException | IllegalArgumentException e) {
            throw new RecordException("cannot read the plan " + file + ": " + e, e);
        }
    }

    /// Lists the parts in which a Java test differs from the one whose finding a file keeps; none if the file has no fingerprints.
    ///
    /// @throws RecordException with the file and its problem
    public static List<String> findDifferences(Path file, JavaTest test) {
        try {
            Map<String, String> kept = new TreeMap<>();
            PlanJson.parse(file)
                    .path(FINGERPRINTS)
                    .forEachEntry((part, print) -> kept.put(part, print.asText()));
            return JavaTest.findDifferences(kept, shorten(test.fingerprints()));
        } catch (IOException | IllegalArgumentException e) {
            throw new RecordException("cannot read the plan " + file + ": " + e, e);
        }
    }

    private static Map<String, String> shorten(Map<String, String> fingerprints) {
        Map<String, String> shortened = new TreeMap<>(fingerprints);
        shortened.replaceAll((part, print) -> print.substring(0, FINGERPRINT_DIGITS));
        return shortened;
    }

    /// A bare plan names its description as the user typed it, perhaps in another directory.
    private static String systemOf(ObjectNode json, Path file) {
        String stored = json.path("spec").path("system").asText();
        if (json.has(EXPECTS)) {
            return RunOrigin.isDescription(stored)
                    ? file.resolveSibling(stored).normalize().toString()
                    : stored;
        }
        return RunOrigin.ofPlan(file)
                .filter(RunOrigin::belongsToUser)
                .map(RunOrigin::description)
                .filter(description -> !new File(stored).isFile() && new File(description).isFile())
                .orElse(stored);
    }

    private static Regression read(ObjectNode json, String system) {
        if (!system.isEmpty() && json.path("spec") instanceof ObjectNode spec) {
            spec.put("system", system);
        }
        if (!json.has(EXPECTS)) {
            return Regression.of(plan(json), null);
        }
        if (json.get(EXPECTS) instanceof ObjectNode expects) {
            expects.putIfAbsent("victims", expects.arrayNode());
        }
        json.remove(List.of(PROPERTIES, FINGERPRINTS));
        BugId expected = take(json, EXPECTS, new TypeReference<BugId>() {});
        List<String> faults = take(json, FAULTS, new TypeReference<List<String>>() {});
        Roles roles = new Roles(take(json, ROLES, new TypeReference<Map<String, String>>() {}));
        Exposure exposure =
                json.has(EXPOSURE) ? take(json, EXPOSURE, new TypeReference<Exposure>() {}) : null;
        Optional<Services> services =
                namedServices(system, json.path("spec").path("cluster").asText());
        if (services.isPresent()) {
            // The application may have gained or lost instances since.
            json.withObjectProperty("spec").put("nodes", services.get().nodes().size());
            roles = roles.among(services.get().nodes());
        }
        NodeNames.rename(json, roles.nodes());
        return new Regression(plan(json), expected, roles, faults, exposure);
    }

    private static Optional<Services> namedServices(String system, String cluster) {
        return ClusterKind.named(cluster)
                .flatMap(kind -> Systems.named(system).map(kind::running))
                .map(tested -> tested.services(tested.usualNodes()))
                .filter(Services::areNamed);
    }

    private static Scenario plan(ObjectNode json) {
        Scenario plan = PlanJson.read(json);
        String bug = plan.spec().bug();
        if (bug != null && !SimulatedSystems.bugs().contains(bug)) {
            throw new IllegalArgumentException("spec.bug: there is no bug \"" + bug + "\"");
        }
        return plan;
    }

    private static <T> T take(ObjectNode json, String field, TypeReference<T> type) {
        if (!json.hasNonNull(field)) {
            throw new IllegalArgumentException("'" + field + "' is missing");
        }
        return PlanJson.readField(field, json.remove(field), type);
    }

    private static Path parent(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
