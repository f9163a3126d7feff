package dev.ordeal.lab.swarm;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What a number of simulated runs showed. It has no records of the runs: whoever wants one simulates the seed again.
///
/// @param workedNanos the real time that the simulations took, one after the other
/// @param coverage the number of events of each kind, in a fixed order
/// @param notValid the runs that are violated, undecided or restless, in the order of the seeds
/// @param excuses the first quote of each kind of excused evidence, with its seed, by that kind
public record SeedResults(
        long seeds,
        long simulatedNanos,
        long workedNanos,
        Map<String, Long> coverage,
        List<NotValid> notValid,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                Map<String, String> excuses)
        implements Serializable {
    public static final SeedResults NONE = new SeedResults(0, 0, 0, Map.of(), List.of(), Map.of());

    /// The label of a run that is valid, but in which the service did far more than [usual][UsualWork].
    static final String RESTLESS = "restless";

    /// A run that is violated, undecided or restless.
    ///
    /// @param verdict its label, or [#RESTLESS]
    public record NotValid(long seed, String verdict, String sentence) implements Serializable {
        public boolean violated() {
            return verdict.equals("violated");
        }
    }

    public SeedResults {
        coverage = Collections.unmodifiableMap(new LinkedHashMap<>(coverage));
        notValid = List.copyOf(notValid);
        excuses = Collections.unmodifiableMap(new LinkedHashMap<>(excuses));
    }

    public SeedResults plus(SeedResults later) {
        Map<String, Long> counts = new LinkedHashMap<>(coverage);
        later.coverage.forEach((what, times) -> counts.merge(what, times, Long::sum));
        List<NotValid> all = new ArrayList<>(notValid);
        all.addAll(later.notValid);
        Map<String, String> quotes = new LinkedHashMap<>(excuses);
        later.excuses.forEach(quotes::putIfAbsent);
        return new SeedResults(
                seeds + later.seeds,
                simulatedNanos + later.simulatedNanos,
                workedNanos + later.workedNanos,
                counts,
                all,
                quotes);
    }

    SeedResults in(long nanos) {
        return new SeedResults(seeds, simulatedNanos, nanos, coverage, notValid, excuses);
    }

    public long violated() {
        return notValid.stream().filter(NotValid::violated).count();
    }

    public long restless() {
        return notValid.stream().filter(it -> it.verdict().equals(RESTLESS)).count();
    }

    public long undecided() {
        return notValid.size() - violated() - restless();
    }

    public boolean goesOn(boolean keepGoing) {
        return keepGoing || violated() == 0;
    }
}
