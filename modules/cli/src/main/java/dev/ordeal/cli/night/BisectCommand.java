package dev.ordeal.cli.night;

import dev.ordeal.cli.night.Bisection.Result;
import dev.ordeal.cli.night.Bisection.Tested;
import dev.ordeal.cli.run.Plans;
import dev.ordeal.cli.run.RetestOptions;
import dev.ordeal.cli.run.Revisions;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.StoredTests;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.regression.Retest;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "bisect",
        description = {
            "Finds the Git commit that introduced a bug.",
            "It builds each revision in a copy of the repository, and tests it as ordeal retest does. It skips revisions that do not build, or whose retest is inconclusive."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the first bad revision was found",
            "2:it was not found: the good revision is bad, the bad one is good, or revisions cannot be tested",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal bisect v1.0..HEAD regressions/stale-read.json --build make",
            "  ordeal bisect v1.0..HEAD --signature 27f741c634"
        })
public final class BisectCommand extends OrdealCommand {
    @Parameters(
            index = "0",
            paramLabel = "GOOD..BAD",
            description = "A revision without the violation, and a later one with it.")
    private String range;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FINDING",
            converter = RunPath.class,
            description = "A file written by ordeal keep, a plan.json, or a run.")
    private @Nullable Path path;

    @Option(
            names = "--signature",
            paramLabel = "ID",
            description = "Instead of FINDING: a bug id, as ordeal nightly prints it.")
    private @Nullable String id;

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description =
                    "A shell command that builds a revision, run in the top directory of a clean checkout.")
    private @Nullable String build;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description =
                    "For --cluster sim: how many further seeds to try on a revision that passes the plan. 0: none. Default: ${DEFAULT-VALUE}.")
    private int seeds = 200;

    @Option(
            names = "--program",
            paramLabel = "PATH",
            description =
                    "The Ordeal executable that tests each revision, run in that revision's checkout. Default: this one for a system with an ordeal.yaml, otherwise ./ordeal.")
    private @Nullable String program;

    @Option(
            names = "--repository",
            paramLabel = "DIR",
            description = "A directory of the Git repository. Default: the current directory.")
    private Path repository = Path.of(".");

    @Mixin private ResultsOption results;

    @Mixin private RetestOptions options;
    @Mixin PluginsOption plugins;

    @Override
    public Integer call() throws IOException {
        WrongArgument.when(
                (path == null) == (id == null), "name either a finding, or --signature ID");
        Path work = Files.createTempDirectory("ordeal-bisect-");
        try {
            Optional<Sightings> ofNight = Optional.ofNullable(id).map(this::sightings);
            Revisions revisions = Revisions.of(repository, range, work.resolve("copy"));
            Path file =
                    Plans.file(
                                    ofNight.map(this::planOf)
                                            .orElseGet(() -> Objects.requireNonNull(path)))
                            .toAbsolutePath()
                            .normalize();
            StoredTests.prepare(file);
            Regression stored = Plans.finding(file, UnaryOperator.identity());
            Regression finding =
                    ofNight.map(seen -> stored.expecting(BugId.of(seen.signature())))
                            .orElse(stored);
            return search(revisions, at -> test(revisions, at, file, finding)).number();
        } catch (RecordException e) {
            throw new WrongArgument(e);
        } finally {
            Folders.delete(work);
        }
    }

    private Sightings sightings(String signature) {
        return Signatures.read(results.folder())
                .find(signature)
                .orElseThrow(() ->
                        new WrongArgument(
                                "there is no bug id %s in %s",
                                signature, results.folder().resolve("signatures.json")));
    }

    private Path planOf(Sightings seen) {
        String plan = seen.smallest().plan();
        if (plan == null) {
            throw new WrongArgument("the bug %s has no plan to repeat", id);
        }
        return results.folder().resolve(plan);
    }

    private ExitCode search(Revisions revisions, IntFunction<Result> test) {
        int last = revisions.all().size() - 1;
        out().printf("%s revisions after the good one%n", last);
        for (int end : List.of(last, 0)) {
            Result result = test.apply(end);
            if (result != (end == 0 ? Result.GOOD : Result.BAD)) {
                String why =
                        switch (result) {
                            case GOOD -> "does not have the violation";
                            case BAD -> "has the violation already";
                            case UNTESTABLE -> "cannot be tested";
                        };
                out().printf("not found: the %s revision %s%n", end == 0 ? "first" : "last", why);
                return ExitCode.UNDECIDED;
            }
        }
        Bisection found = Bisection.search(last, test);
        String first = revisions.title(revisions.all().get(found.bad()));
        int untestable = found.bad() - found.good() - 1;
        if (untestable > 0) {
            out().printf(
                            "the first bad revision is %s, or one of the %s before it that cannot be tested%n",
                            first, untestable);
            return ExitCode.UNDECIDED;
        }
        out().println("the first bad revision is " + first);
        return ExitCode.VALID;
    }

    private Result test(Revisions revisions, int at, Path file, Regression finding) {
        String commit = revisions.all().get(at);
        Optional<Path> description = RunOrigin.descriptionOf(finding.plan().spec());
        // This process remembers programs by their paths, so it tests each revision in another
        // directory.
        boolean testsHere = program == null && description.isPresent();
        Path checkout =
                testsHere
                        ? revisions
                                .copy()
                                .resolveSibling(commit)
                                .resolve(Revisions.root(repository).getFileName())
                        : revisions.copy();
        Revisions.checkOut(repository, commit, checkout);
        try {
            Optional<Path> copied =
                    description.isPresent()
                            ? Optional.of(inCheckout(description.get(), checkout))
                            : Optional.empty();
            Tested tested = buildFailure(checkout).orElse(null);
            if (tested == null) {
                tested =
                        testsHere
                                ? retest(file, finding, copied.orElseThrow())
                                : ownProgram(file, finding, copied.orElse(null)).test(checkout);
            }
            if (testsHere) {
                Folders.delete(checkout);
            }
            String result = tested.result().name().toLowerCase(Locale.ROOT);
            out().printf("%-10s %s: %s%n", result, revisions.title(commit), tested.sentence());
            return tested.result();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("no code interrupts this command", e);
        }
    }

    /// The description in a checkout. A revision that is older than the description gets today's.
    private Path inCheckout(Path description, Path checkout) throws IOException {
        Path root = Revisions.root(repository).toRealPath();
        WrongArgument.when(
                !description.toRealPath().startsWith(root),
                "%s is not in the repository %s: name its repository with --repository",
                description,
                root);
        Path copy = checkout.resolve(root.relativize(description.toRealPath()));
        if (!Files.exists(copy)) {
            Files.createDirectories(Objects.requireNonNull(copy.getParent()));
            Files.copy(description, copy);
        }
        return copy;
    }

    private Optional<Tested> buildFailure(Path checkout) throws IOException {
        try {
            if (build != null) {
                Commands.run(List.of("sh", "-c", build), checkout);
            }
            return Optional.empty();
        } catch (Commands.Failed e) {
            return Optional.of(new Tested(Result.UNTESTABLE, "the build failed: " + e.lastWords()));
        }
    }

    private RevisionProgram ownProgram(Path file, Regression finding, @Nullable Path description) {
        List<String> arguments = new ArrayList<>(options.typed(commandLine()));
        if (description != null) {
            arguments.addAll(List.of("--system", description.toString()));
        }
        return new RevisionProgram(
                Objects.requireNonNullElse(program, "./ordeal"),
                file,
                finding,
                seeds,
                arguments,
                err());
    }

    private Tested retest(Path file, Regression finding, Path description)
            throws InterruptedException {
        String hint = build == null ? " (if it must be built first, add --build)" : "";
        Regression ofRevision;
        try {
            ofRevision =
                    finding.with(
                            RegressionFile.read(file, stored -> description.toString())
                                    .plan()
                                    .withRules(finding.plan().rules()));
        } catch (RecordException | InvalidSystemException e) {
            return new Tested(Result.UNTESTABLE, e.getMessage() + hint);
        }
        Retest.Result retested =
                options.retest(
                        ofRevision,
                        description.resolveSibling("results"),
                        new Cancellation(),
                        out());
        return switch (retested.answer()) {
            case STILL_THERE -> new Tested(Result.BAD, retested.sentence());
            case NOT_FOUND -> new Tested(Result.GOOD, retested.sentence());
            case OTHER_VIOLATION -> new Tested(Result.UNTESTABLE, retested.sentence());
            case COULD_NOT_TELL -> new Tested(Result.UNTESTABLE, retested.sentence() + hint);
        };
    }
}
