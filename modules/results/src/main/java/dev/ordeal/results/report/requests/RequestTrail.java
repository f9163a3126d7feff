package dev.ordeal.results.report.requests;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The trail from the evidence of a violation back to the requests and calls that did the damage.
public final class RequestTrail {
    private final Traffic traffic;
    private final @Nullable SerialEpisode serialEpisode;
    private final @Nullable FailureStreak failureStreak;
    private final @Nullable Silence silence;
    private final Damage damage;
    private final @Nullable Proof proof;
    private final List<Operation> suspects;
    private final List<ServiceCall> diskCalls;

    /// Follows the trail of the first violation. It reads no log lines, so its result can tell which of those are worth reading.
    ///
    /// @param judgement a violated one
    public RequestTrail(RunData run, Judgement judgement) {
        ChosenViolation violation = new ChosenViolation(run, judgement);
        traffic = new Traffic(run, ServiceCalls.of(run));
        serialEpisode = SerialEpisode.of(run, judgement).orElse(null);
        failureStreak = FailureStreak.of(run, violation).orElse(null);
        silence = Silence.before(traffic, violation.atNanos).orElse(null);
        damage =
                new DamageTracer(traffic, violation, serialEpisode, failureStreak, silence).trace();
        proof =
                run.directory()
                        .flatMap(TestedCause::read)
                        .flatMap(tested -> Proof.of(run, violation, tested))
                        .orElse(null);
        suspects =
                proof != null && proof.namesOperations() ? proof.operations : damage.operations();
        diskCalls = new DiskCalls(traffic).during(suspects);
    }

    RunData run() {
        return traffic.run();
    }

    public Traffic traffic() {
        return traffic;
    }

    /// The operations of the tested episode, or else those that touched the evidence.
    public List<Operation> suspects() {
        return suspects;
    }

    /// The disk calls during the [suspects][#suspects], if their service keeps its own files.
    List<ServiceCall> diskCalls() {
        return diskCalls;
    }

    /// Returns the calls over the network, and then the disk calls.
    List<ServiceCall> listAllCalls() {
        return Stream.concat(traffic.calls().stream(), diskCalls.stream()).toList();
    }

    public Optional<FailureStreak> failureStreak() {
        return Optional.ofNullable(failureStreak);
    }

    public Optional<Silence> silence() {
        return Optional.ofNullable(silence);
    }

    public Damage damage() {
        return damage;
    }

    public Optional<Proof> proof() {
        return Optional.ofNullable(proof);
    }

    public Optional<SerialEpisode> serialEpisode() {
        return Optional.ofNullable(serialEpisode);
    }

    /// Whether experiments or the serial check have shown that one request must overtake another.
    public boolean isRace() {
        return proof().filter(Proof::isOverlap).isPresent()
                || serialEpisode().filter(episode -> episode.purpose().isRace()).isPresent();
    }
}
