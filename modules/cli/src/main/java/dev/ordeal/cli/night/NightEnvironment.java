package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.nemesis.cluster.SuspensionWatch;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.DockerEngine;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/// Looks after the environment of a night: builds its images, notes its incidents, and waits for the Docker engine.
final class NightEnvironment implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);

    /// How often a night asks an engine that has never answered it, and perhaps does not exist.
    private static final int MAX_FIRST_POLLS = 30;

    /// Less than this was spent on finding images that exist.
    private static final Duration MIN_BUILD = Duration.ofSeconds(5);

    private final Ledger ledger;
    private final PrintWriter out;
    private final SuspensionWatch suspensions;
    private boolean hasEngineAnswered;
    private int firstPolls;

    NightEnvironment(Ledger ledger, PrintWriter out) {
        this.ledger = ledger;
        this.out = out;
        // This also notices a suspension between two runs, which no record has.
        suspensions = new SuspensionWatch(incident -> noteIncident(incident.sentence()));
    }

    /// Shows an incident on the terminal, the page and the summary. Any thread may call it.
    void noteIncident(String sentence) {
        String time =
                LocalTime.now(ZoneId.systemDefault())
                        .format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
        String line = Secrets.KNOWN.masked(Printable.line("incident at " + time + ": " + sentence));
        ledger.addBound(new Bound(Bound.Kind.INCIDENT, line));
        out.println(line);
    }

    /// Builds the images of the campaigns that have not ended, in at most half of the budget. Returns the suite with the rest of the
    /// budget, so that all campaigns share the cost of a build.
    Suite prepareImages(Suite suite, Cancellation stop) {
        Duration half = suite.budget().dividedBy(2);
        Cancellation limit = stop.orAfter(half);
        long startNanos = System.nanoTime();
        Set<String> systems = new HashSet<>();
        for (Campaign campaign : suite.campaigns()) {
            if (campaign.kind() != Campaign.Kind.RUN || ledger.hasEnded(campaign)) {
                continue;
            }
            for (List<String> arguments : campaign.combinations()) {
                RunCommand run = Campaign.run(arguments);
                RunSpec spec = run.spec();
                // The old version of an upgrade is built in its campaign's own time.
                if (spec.cluster() == ClusterKind.DOCKER
                        && spec.upgradeFrom() == null
                        && !limit.isCancelled()
                        && systems.add(spec.system())) {
                    prepareImages(run, limit);
                }
            }
        }
        Duration spent = Duration.ofNanos(System.nanoTime() - startNanos);
        return systems.isEmpty() || spent.compareTo(MIN_BUILD) < 0
                ? suite
                : suite.within(suite.budget().minus(spent.compareTo(half) < 0 ? spent : half));
    }

    private void prepareImages(RunCommand run, Cancellation limit) {
        try {
            DockerEngine.prepareImages(
                    run.scenario(run.spec()), note -> out.println(Printable.line(note)), limit);
            hasEngineAnswered = true;
        } catch (RuntimeException e) {
            // The campaign's first run fails in the same way, and reports it.
            LoggerFactory.getLogger(NightEnvironment.class).debug("no image was prepared", e);
        }
    }

    /// Notes that a run has got a verdict, so that its engine exists.
    void noteVerdict(RunSpec spec) {
        hasEngineAnswered |=
                spec.cluster() == ClusterKind.DOCKER || spec.cluster() == ClusterKind.ATTACH;
    }

    /// Waits until the engine of a run answers, if it has one.
    ///
    /// @param hasTime whether the run would still fit into the night
    /// @return false if the engine does not answer
    boolean awaitEngine(RunSpec spec, BooleanSupplier hasTime) throws InterruptedException {
        long beganNanos = System.nanoTime();
        int attempt = 0;
        for (; DockerEngine.isAway(spec); attempt++) {
            if (!hasTime.getAsBoolean() || (!hasEngineAnswered && ++firstPolls > MAX_FIRST_POLLS)) {
                return false;
            }
            if (attempt == 0) {
                out.println("waiting for the Docker engine");
            }
            Thread.sleep(POLL);
        }
        if (attempt > 0) {
            noteIncident(
                    "the Docker engine was down, and answers again after a wait of %s s"
                            .formatted((System.nanoTime() - beganNanos) / 1_000_000_000));
        }
        return true;
    }

    @Override
    public void close() {
        suspensions.close();
    }
}
