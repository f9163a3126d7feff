package dev.ordeal.junit;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.io.Library;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.ssh.SshTarget;
import dev.ordeal.results.publish.Publication;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.JUnitException;
import org.opentest4j.AssertionFailedError;

/// Runs a test once for each seed, and judges the history that its clients recorded.
final class OrdealExtension implements TestTemplateInvocationContextProvider {

    /// The property that names a plan to replay, in place of all seeds and kept findings.
    private static final String PLAN = "ordeal.plan";

    /// The name of that invocation.
    private static final String REPLAY = "replay";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
            ExtensionContext context) {
        VirtualInvocation inVirtualTime = VirtualInvocation.due;
        if (inVirtualTime != null) {
            return Stream.of(inVirtualTime);
        }
        requireLibraries();
        Optional<String> listing = findSetting(context, ListedTest.PROPERTY);
        if (listing.isPresent()) {
            return Stream.of(new TestListing(context, Path.of(listing.get())));
        }
        Method method = context.getRequiredTestMethod();
        OrdealTest test = method.getAnnotation(OrdealTest.class);
        if (!test.model().isEmpty()) {
            HistoryAssert.requireModel(test.model());
        }
        Optional<String> given = findSetting(context, "ordeal.folder");
        Path folder = given.map(Path::of).orElseGet(Seeds::usualFolder);
        Seeds seeds =
                new Seeds(
                        context.getRequiredTestClass(),
                        method.getName(),
                        nameTest(context),
                        folder);
        // Tests that are given a folder of their own wait only for each other.
        Path lock =
                given.isPresent() ? folder.toAbsolutePath().resolve(".lock") : MachineLock.OF_USER;
        AtomicInteger failures = new AtomicInteger();
        Optional<String> only = findSetting(context, "ordeal.seed");
        Optional<Path> replayed = findSetting(context, PLAN).map(Path::of);
        if (replayed.isPresent()) {
            long seed =
                    findSeed(replayed.get())
                            .or(() -> only.map(Long::valueOf))
                            .orElse(test.firstSeed());
            return Stream.of(new Invocation(test, seeds, lock, failures, seed, REPLAY, null));
        }
        if (only.isPresent()) {
            long seed = Long.parseLong(only.get());
            return Stream.of(new Invocation(test, seeds, lock, failures, seed, null, null));
        }
        Optional<String> wanted = findSetting(context, "ordeal.seeds");
        int count = wanted.map(Integer::valueOf).orElse(test.seeds());
        long first = test.firstSeed();
        List<TestTemplateInvocationContext> invocations = new ArrayList<>();
        for (Map.Entry<String, Path> plan : seeds.plans().entrySet()) {
            long seed = findSeed(plan.getValue()).orElse(first);
            invocations.add(
                    new Invocation(
                            test, seeds, lock, failures, seed, plan.getKey(), plan.getValue()));
        }
        for (long seed : seeds.next(first, count)) {
            invocations.add(new Invocation(test, seeds, lock, failures, seed, null, null));
        }
        return invocations.stream();
    }

    /// Names a library that is too old before a run begins, and not when its reports are written.
    private static void requireLibraries() {
        Library.requireJackson();
        Stream.of(
                        Library.COMMONS_IO,
                        Library.AIRCOMPRESSOR,
                        Library.HTTP_CORE,
                        Library.SNAKEYAML_ENGINE,
                        Library.IP_ADDRESS,
                        Library.JGRAPHT_CORE,
                        Library.JGRAPHT_IO,
                        Library.HDR_HISTOGRAM)
                .forEach(Library::require);
        if (OptionalLibraries.VIRTUAL_TIME.found()) {
            Library.ASM.require();
        }
    }

    /// Returns the qualified name of the test, such as `com.example.CacheTest.WhenFull.evicts`. It names the classes that JUnit runs,
    /// because several may have inherited the same method or nested class.
    private static String nameTest(ExtensionContext context) {
        List<Class<?>> classes =
                Stream.iterate(context, Objects::nonNull, inner -> inner.getParent().orElse(null))
                        .<Class<?>>flatMap(level -> level.getTestClass().stream())
                        .distinct()
                        .toList()
                        .reversed();
        StringJoiner name =
                new StringJoiner(".").add(classes.getFirst().getName().replace('$', '.'));
        classes.stream().skip(1).forEach(nested -> name.add(nested.getSimpleName()));
        return name.add(context.getRequiredTestMethod().getName()).toString();
    }

    /// Returns one of our properties, or else its variable, such as `ORDEAL_SEED`. Gradle passes only variables on to the tests.
    private static Optional<String> findSetting(ExtensionContext context, String property) {
        return context.getConfigurationParameter(property)
                .or(() -> Optional.ofNullable(System.getenv(TestProperties.variableOf(property))))
                .filter(value -> !value.isEmpty());
    }

    /// Returns the seed on which the system of a stored plan depends; empty if it depends on none.
    private static Optional<Long> findSeed(Path plan) {
        return SystemName.parse(RegressionFile.readSystem(SystemStart.findPlanFile(plan)))
                .map(SystemName::seed);
    }

    /// @param lock the file of its [MachineLock]
    /// @param plan the name of a plan in the corpus; null: the seed makes the plan
    private record Invocation(
            OrdealTest test,
            Seeds seeds,
            Path lock,
            AtomicInteger failures,
            long seed,
            @Nullable String plan,
            @Nullable Path planFile)
            implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            if (plan == null) {
                return "seed " + seed;
            }
            return planFile == null ? plan : "plan " + plan;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            InvocationFolder folder =
                    InvocationFolder.claim(seeds.folder(), getDisplayName(0).replace(' ', '-'));
            Ordeal ordeal = new Ordeal(seed, folder.path(), planFile, false);
            if (!test.model().isEmpty()) {
                ordeal.expect(test.model());
            }
            Repeatable repeatable = test.repeatable() ? new Repeatable(seed, ordeal, test) : null;
            OfSeed ofSeed = new OfSeed(this, getDisplayName(0), folder, ordeal, repeatable);
            MachineLock alone = new MachineLock(lock);
            return repeatable == null ? List.of(alone, ofSeed) : List.of(alone, ofSeed, repeatable);
        }
    }

    /// @param repeatable null: the test runs in this JVM
    private record OfSeed(
            Invocation invocation,
            String name,
            InvocationFolder folder,
            Ordeal ordeal,
            @Nullable Repeatable repeatable)
            implements ExecutionCondition,
                    ParameterResolver,
                    BeforeEachCallback,
                    AfterTestExecutionCallback,
                    TestWatcher {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            int failed = invocation.failures().get();
            int next = failed + 1;
            String why = failed + " failed before; @OrdealTest(failures = " + next + ") goes on";
            boolean more = failed < invocation.test().failures();
            return more ? enabled("") : disabled(why);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Ordeal.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            findSetting(context, SshTarget.PROPERTY)
                    .ifPresent(hosts -> System.setProperty(SshTarget.PROPERTY, hosts));
            ordeal.invocation =
                    new TestInvocation(
                            invocation.seeds().owner(),
                            context.getRequiredTestMethod(),
                            invocation.seeds().test(),
                            findSetting(context, PLAN).map(Path::of).orElse(null),
                            findSetting(context, "ordeal.cluster").orElse(null),
                            findSetting(context, "ordeal.keep")
                                    .map(Boolean::valueOf)
                                    .orElse(false));
            return ordeal;
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            ordeal.instances.addAll(context.getRequiredTestInstances().getAllInstances());
        }

        @Override
        public void afterTestExecution(ExtensionContext context) {
            ordeal.closeChaos();
            if (context.getExecutionException().isPresent()) {
                return; // The test has already failed.
            }
            judge(context);
            if (repeatable != null && repeatable.reply().race() != null) {
                String race = repeatable.confirm();
                throw new AssertionFailedError(
                        "%s: %s%n%s".formatted(name, race, repeated(context)).stripTrailing());
            }
        }

        private void judge(ExtensionContext context) {
            judgeSystems(context);
            Reply reply = repeatable == null ? Reply.of(ordeal) : repeatable.reply();
            if (ordeal.checks.isEmpty() && reply.empty() && !reply.hasNodes()) {
                if (repeatable == null) {
                    requireAnything(); // Otherwise the interleaving is what is tested.
                }
                return;
            }
            Path file = ordeal.folder().resolve("history.jsonl");
            if (repeatable == null) {
                ordeal.recorder().writeTo(file);
            }
            if (ordeal.checks.isEmpty() && !reply.hasNodes()) {
                return; // The test made its own assertions.
            }
            boolean needsCalls = !ordeal.checks.isEmpty() || reply.hasFaults();
            boolean lacksCalls = needsCalls && reply.succeeded() == 0;
            if (lacksCalls && !reply.hasNodes()) {
                requireAnythingThrown(reply.thrown());
            }
            Path page = ordeal.folder().resolve("report.html");
            ClusterKind cluster = repeatable == null ? ClusterKind.ATTACH : ClusterKind.ONE_JVM;
            JudgedRun judged =
                    new RecordedCalls(Histories.readWritten(file), ordeal.checks, reply)
                            .judge(cluster, page);
            Verdict verdict = judged.judgement().verdict();
            // A node that has crashed says better why no call succeeded.
            if (lacksCalls && !(verdict instanceof Verdict.Violated)) {
                requireAnythingThrown(reply.thrown());
            }
            if (verdict instanceof Verdict.Valid) {
                announceValid(context, SystemOutcome.summarize(judged), page);
            }
            String files = "history:   %s%nreport:    %s%n".formatted(file, page);
            decide(context, verdict, judged.text().strip(), files);
        }

        /// Says what a valid run or search has tested, in the build's log and in the report of the test.
        ///
        /// @param report null if there is none, as after a retest
        private void announceValid(
                ExtensionContext context, String summary, @Nullable Path report) {
            String text =
                    report == null
                            ? summary
                            : "%s%nreport: %s".formatted(summary, report.toAbsolutePath());
            context.publishReportEntry(name, text);
            BuildLog.print("%s, %s: %s".formatted(invocation.seeds().test(), name, text));
        }

        private void requireAnything() {
            if (ordeal.systems.isEmpty()) {
                throw new AssertionFailedError(
                        "nothing was recorded: make the calls through a client, as in  ordeal.run(client -> client.read(\"x\", () -> store.get(\"x\")))");
            }
        }

        private void judgeSystems(ExtensionContext context) {
            if (ordeal.systems.stream().anyMatch(system -> !system.hasRun)) {
                throw new AssertionFailedError(
                        "the ordeal of a system was described, but never run: end it with .run()");
            }
            if (ordeal.outcomes.isEmpty() && !ordeal.systems.isEmpty()) {
                throw new AssertionFailedError(
                        name
                                + ": the plan belongs to another test, or to a run that this test no longer makes");
            }
            // A violation must not hide behind an earlier run that is undecided.
            List<SystemOutcome> outcomes = new ArrayList<>(ordeal.outcomes);
            outcomes.sort(
                    Comparator.comparing(
                            outcome -> !(outcome.verdict() instanceof Verdict.Violated)));
            for (SystemOutcome outcome : outcomes) {
                if (outcome.verdict() instanceof Verdict.Valid) {
                    announceValid(context, outcome.summarize(), outcome.report());
                }
                decide(context, outcome.verdict(), outcome.text(), listFiles(outcome));
            }
        }

        /// Returns the lines of a failure with its report, and with the commands that replay and keep it.
        private String listFiles(SystemOutcome outcome) {
            if (outcome.judged() == null || outcome.run() == null) {
                String report =
                        outcome.report() == null
                                ? ""
                                : "report:    %s%n".formatted(outcome.report());
                return report + "files:     %s%n".formatted(ordeal.folder());
            }
            RerunCommand replay =
                    Objects.requireNonNull(ordeal.invocation).replayCommand(outcome.run().plan());
            String lines =
                    "report:    %s%nto replay: %s%n"
                            .formatted(outcome.judged().report(), replay.format());
            if (outcome.kept() != null) {
                return lines + "kept in:   %s%n".formatted(outcome.kept());
            }
            return outcome.verdict() instanceof Verdict.Violated && invocation.planFile() == null
                    ? lines + "to keep:   %s%n".formatted(replay.with("ordeal.keep", true).format())
                    : lines;
        }

        private void requireAnythingThrown(Reply.@Nullable Thrown first) {
            if (first == null) {
                requireAnything();
                return;
            }
            Throwable here = ordeal.recorder().firstThrown;
            Throwable thrown = here == null ? first.here() : here;
            throw new AssertionFailedError(
                    "no call succeeded, so nothing was tested; the first threw " + thrown, thrown);
        }

        private void decide(
                ExtensionContext context, Verdict verdict, String sentence, String files) {
            if (verdict instanceof Verdict.Valid) {
                return;
            }
            String story = repeatable == null ? "" : repeatable.confirm();
            publish(context);
            String all = story.isEmpty() ? sentence : sentence + System.lineSeparator() + story;
            String message = "%s: %s%n%s%s".formatted(name, all, repeated(context), files);
            HistoryAssert.require(verdict, invocation.test().undecided(), message);
        }

        private String repeated(ExtensionContext context) {
            if (invocation.plan() != null && invocation.planFile() == null) {
                return "";
            }
            RerunCommand command =
                    RerunCommand.of(invocation.seeds().owner(), invocation.seeds().method());
            if (invocation.plan() == null) {
                command = command.with("ordeal.seed", invocation.seed());
            }
            Optional<String> cluster = findSetting(context, "ordeal.cluster");
            if (cluster.isPresent()) {
                command = command.with("ordeal.cluster", cluster.get());
            }
            return "to repeat: %s%n".formatted(command.format());
        }

        /// Attaches the masked reports to the result of the test, from where builds upload them.
        private void publish(ExtensionContext context) {
            try {
                context.publishDirectory(
                        "ordeal-" + name.replace(' ', '-'),
                        new Publication(ordeal.folder())::copyTo);
            } catch (JUnitException | NoSuchMethodError e) {
                // Nobody keeps files, or JUnit is older than 5.12. The message names their folder.
            }
        }

        @Override
        public void testSuccessful(ExtensionContext context) {
            // The next replay may be of the plan that this one has stored.
            if (invocation.plan() == null || invocation.planFile() != null) {
                folder.release();
            }
            note(false);
        }

        @Override
        public void testDisabled(ExtensionContext context, Optional<String> reason) {
            folder.deleteIfEmpty();
        }

        @Override
        public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
            folder.deleteIfEmpty();
        }

        @Override
        public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
            invocation.failures().incrementAndGet();
            note(true);
        }

        private void note(boolean failed) {
            if (invocation.plan() == null) {
                invocation.seeds().ran(invocation.seed(), failed);
            }
        }
    }
}
