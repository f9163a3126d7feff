package dev.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunChoices;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;

/// One call of `run()` or `explore(…)` in a test method, with the options that the method has set until then.
///
/// @param testClass the class of the instance whose method has made the call
/// @param isSearch whether the call is `explore(…)`
record WrittenRun(SystemOrdeal test, SystemName name, Class<?> testClass, boolean isSearch)
        implements WrittenTest {

    @Override
    public String nameForSeed(long seed) {
        return name.withSeed(name.seed() == null ? null : seed).toString();
    }

    @Override
    public Workload chosenWorkload() {
        return test.parts.workload();
    }

    @Override
    public ClusterKind chosenCluster() {
        return isSearch ? ClusterKind.VIRTUAL : test.options.clusterFor(test.createBaseSystem());
    }

    @Override
    public RunChoices completeForRun(RunChoices typed) {
        return completeForSearch(typed).orElse(test.options.defaultsOfRun());
    }

    @Override
    public RunChoices completeForSearch(RunChoices typed) {
        TestedSystem system = test.createBaseSystem();
        test.parts.requireComplete(system);
        RunChoices chosen = typed.orElse(test.options.choices());
        return test.parts.model == null ? chosen : RunOptions.fit(chosen, test.parts.model, system);
    }

    @Override
    public boolean hasFixedKeys() {
        return test.options.hasFixedKeys || test.parts.model != null;
    }

    @Override
    public List<String> allowedFailures() {
        return List.copyOf(test.options.allowed);
    }

    @Override
    public Optional<Duration> shrinking() {
        return Optional.ofNullable(test.shrinking);
    }

    @Override
    public String computeChecksum() {
        CRC32 checksum = new CRC32();
        List<String> operations =
                test.parts.client == null ? List.of() : test.parts.client.operationNames();
        checksum.update((test.options.choices().toString() + operations).getBytes(UTF_8));
        String classFile = "/" + testClass.getName().replace('.', '/') + ".class";
        Optional<String> description = test.base.registeredName().filter(RunOrigin::isDescription);
        try (InputStream in = Objects.requireNonNull(testClass.getResourceAsStream(classFile))) {
            checksum.update(in.readAllBytes());
            if (description.isPresent()) {
                checksum.update(Files.readAllBytes(Path.of(description.get())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Long.toHexString(checksum.getValue());
    }
}
