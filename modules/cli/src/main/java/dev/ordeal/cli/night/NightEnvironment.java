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
import org.slf4j.LoggerFactory;

/// Looks after the environment of a night: builds its images, and notes its incidents.
final class NightEnvironment implements AutoCloseable {
    /// Less than this was spent on finding images that exist.
    private static final Duration MIN_BUILD = Duration.ofSeconds(5);

    private final Ledger ledger;
    private final PrintWriter out;
    private final SuspensionWatch suspensions;

    NightEnvironment(Ledger ledger, PrintWriter out) {
        this.ledger = ledger;
        this.out = out;
        // This also notices a suspension between two runs, which no record has.
        suspensions = new SuspensionWatch(incident -> noteIncident(incident.sentence()));
    }

    /// Shows an incident on the terminal, the page and the summary. Any thread may call it.
    void noteIncident(String sentence) {
        Bound incident = describeIncident(sentence);
        ledger.addBound(incident);
        out.println(incident.sentence());
    }

    /// Describes an incident that is happening now.
    static Bound describeIncident(String sentence) {
        String time =
                LocalTime.now(ZoneId.systemDefault())
                        .format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
        return new Bound(
                Bound.Kind.INCIDENT,
                Secrets.KNOWN.masked(Printable.line("incident at " + time + ": " + sentence)));
    }

    static String announceRetry(String why, Duration pause) {
        return "%s; trying again in %s s".formatted(why, pause.toSeconds());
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
        } catch (RuntimeException e) {
            // The campaign's first run fails in the same way, and reports it.
            LoggerFactory.getLogger(NightEnvironment.class).debug("no image was prepared", e);
        }
    }

    @Override
    public void close() {
        suspensions.close();
    }
}
