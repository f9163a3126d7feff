package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.sim.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The swarm of the simulator: a few kinds of faults at a drawn pace, stretched to the elections of this system.
record MixedFaults() implements Way {
    /// The usual durations of faults are made for elections of this length.
    private static final double USUAL_ELECTION_NANOS = 300e6;

    @Override
    public int weight(Stretch stretch) {
        return 3;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        FaultMix mix = FaultMix.drawn(dice.seed(), dice.random());
        List<String> usualKinds = Faults.kinds();
        List<Fault> faults =
                mix.faults(
                        stretch.faults(fault -> usualKinds.contains(fault.kind())), dice.random());
        FaultPace drawn = mix.pace(dice.random());
        double scale = stretch.electionNanos() / USUAL_ELECTION_NANOS;
        boolean inTurn = drawn.inTurn() && faults.stream().noneMatch(AtService.class::isInstance);
        FaultPace pace =
                Objects.requireNonNullElse(
                        stretch.pace(),
                        new FaultPace(scale * drawn.lasting(), scale * drawn.apart(), inTurn));
        Duration length = Duration.ofNanos(Math.max(1_000 * Stretch.MILLI, stretch.lengthNanos()));
        boolean varies = stretch.pace() == null && dice.percent(30);
        List<Strike> strikes = new ArrayList<>();
        for (Strike strike :
                RunPlan.strikes(
                        stretch.spec().with(faults).withTime(length).withSeed(dice.seed()), pace)) {
            long duration = varies ? stretch.anyDuration() : strike.durationNanos();
            strikes.add(
                    new Strike(
                            0,
                            stretch.fromNanos() + strike.atNanos(),
                            duration,
                            strike.fault(),
                            strike.choice(),
                            strike.course(),
                            null));
        }
        return strikes;
    }
}
