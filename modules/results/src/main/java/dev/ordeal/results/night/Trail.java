package dev.ordeal.results.night;

import dev.ordeal.results.night.Sightings.Sight;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What nights remember to follow a bug: since when it is there, whether its repetition still fails, and which runs show it.
///
/// @param since the night that first saw it, or that saw it return; null if that was not recorded
/// @param lastWithout the last night before that one which ran its campaign; null if there was none
/// @param triaged whether shrinking has tested the class of fault in its id. On real nodes, that is only the harshest fault of the plan
/// @param repeatedOn the last night that repeated its seed or plan; empty if none did
/// @param passed whether such a repetition has passed since the bug was last seen
/// @param records the names of the first recorded run that showed it, and of the latest ones
/// @param symptoms all that went wrong in its runs, in the last night that saw it
/// @param arguments those of `ordeal run` with which its latest seed showed it; empty for other kinds of campaign
public record Trail(
        @Nullable Sight since,
        @Nullable Sight lastWithout,
        boolean triaged,
        String repeatedOn,
        boolean passed,
        List<String> records,
        List<Symptom> symptoms,
        List<String> arguments) {

    /// A violation in a run, which need not have an id of its own.
    ///
    /// @param signature without a class of fault
    /// @param report of the run, in the results directory; null if it has no record
    /// @param smallest the smallest run that shows it; only a symptom that may give the bug its title has one
    public record Symptom(
            Signature signature,
            String sentence,
            String command,
            @Nullable String report,
            Sightings.@Nullable Smallest smallest) {
        public Symptom(
                Signature signature, String sentence, String command, @Nullable String report) {
            this(signature, sentence, command, report, null);
        }
    }

    public static final int MAX_RECORDS = 20;

    static final Trail UNKNOWN = of(false, List.of());

    public Trail {
        List<String> kept = new ArrayList<>(records);
        if (kept.size() > MAX_RECORDS) {
            kept.subList(1, kept.size() - MAX_RECORDS + 1).clear();
        }
        records = List.copyOf(kept);
        symptoms = List.copyOf(symptoms);
        arguments = List.copyOf(arguments);
    }

    /// That of one sighting.
    public static Trail of(boolean triaged, List<String> records) {
        return new Trail(null, null, triaged, "", false, records, List.of(), List.of());
    }

    /// After a later sighting.
    public Trail and(Trail later) {
        List<String> all =
                Stream.concat(records.stream(), later.records.stream()).distinct().toList();
        return new Trail(
                since,
                lastWithout,
                triaged || later.triaged,
                repeatedOn,
                false,
                all,
                symptoms,
                later.arguments.isEmpty() ? arguments : later.arguments);
    }

    public Trail showing(List<Symptom> others) {
        return new Trail(
                since, lastWithout, triaged, repeatedOn, passed, records, others, arguments);
    }

    public Trail withArguments(List<String> others) {
        return new Trail(
                since, lastWithout, triaged, repeatedOn, passed, records, symptoms, others);
    }

    public Trail appeared(Sight night, @Nullable Sight nightBefore) {
        return new Trail(
                night, nightBefore, triaged, repeatedOn, passed, records, symptoms, arguments);
    }

    public Trail repeated(String night, boolean hasPassed) {
        return new Trail(
                since,
                lastWithout,
                triaged,
                night,
                passed || hasPassed,
                records,
                symptoms,
                arguments);
    }
}
