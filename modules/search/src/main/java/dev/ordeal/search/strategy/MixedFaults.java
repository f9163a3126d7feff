package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.sim.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The swarm of the simulator: a few kinds of faults at a drawn pace, stretched to the elections of this system.
record MixedFaults() implements FaultStrategy {
    /// The usual durations of faults are made for elections of this length.
    private static final double USUAL_ELECTION_NANOS = 300e6;

    @Override
    public int weight(Window window) {
        return Weights.MIXED_FAULTS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        FaultMix mix = FaultMix.drawn(rng.seed(), rng.random());
        List<String> usualKinds = Faults.kinds();
        List<Fault> faults =
                mix.faults(window.faults(fault -> usualKinds.contains(fault.kind())), rng.random());
        FaultPace drawn = mix.pace(rng.random());
        double scale = window.electionNanos() / USUAL_ELECTION_NANOS;
        boolean inTurn = drawn.inTurn() && faults.stream().noneMatch(AtService.class::isInstance);
        FaultPace pace =
                Objects.requireNonNullElse(
                        window.pace(),
                        new FaultPace(scale * drawn.lasting(), scale * drawn.apart(), inTurn));
        Duration length = Duration.ofNanos(Math.max(1_000 * Window.MILLI, window.lengthNanos()));
        boolean varies =
                window.pace() == null && rng.percent(Weights.MIXED_VARIED_DURATIONS_PERCENT);
        List<Strike> strikes = new ArrayList<>();
        for (Strike strike :
                RunPlan.strikes(
                        window.spec().with(faults).withTime(length).withSeed(rng.seed()), pace)) {
            long duration = varies ? window.anyDuration() : strike.durationNanos();
            strikes.add(
                    new Strike(
                            0,
                            window.fromNanos() + strike.atNanos(),
                            duration,
                            strike.fault(),
                            strike.choice(),
                            strike.course(),
                            null));
        }
        return strikes;
    }
}
