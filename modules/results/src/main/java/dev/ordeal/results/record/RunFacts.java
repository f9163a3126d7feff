package dev.ordeal.results.record;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.Bound;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The specification of a run, and its start: the content of `spec.json`, written before the first operation.
///
/// @param system the name of the tested system
/// @param cluster `process` or `docker`
/// @param timeNanos the length of the phase with load and faults
/// @param timeoutNanos how long a client waits for an answer
/// @param faults every fault that could strike, such as `partition leader`; empty: none
/// @param seed that repeats the plan: the operations and strikes, with their times
/// @param stopOnViolation whether the load had to end at the first violation that was seen
/// @param originNanos the monotonic clock (`System.nanoTime()`) at time 0 of the history; the nodes' streams use the same clock
/// @param startedAt ISO 8601, with the offset from UTC
/// @param reservations sentences to read with the verdict, such as what the system's maintainers do not promise
/// @param bounds those that the plan and the cluster know of, and the history does not show
/// @param ofSearch whether this run is one of a search with several seeds, which needs each kind of fault only once over all of them
/// @param addedNanos the part of `timeNanos` that Ordeal added, because the run had tested too little
public record RunFacts(
        String workload,
        String system,
        String cluster,
        int nodes,
        int clients,
        double rate,
        long timeNanos,
        long timeoutNanos,
        int keys,
        List<String> faults,
        long seed,
        @Nullable String bug,
        boolean fsync,
        boolean stopOnViolation,
        List<String> checks,
        long originNanos,
        String startedAt,
        String command,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> reservations,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<Bound> bounds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ofSearch,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long addedNanos) {
    public RunFacts {
        faults = List.copyOf(faults);
        checks = List.copyOf(checks);
        bounds = List.copyOf(bounds);
        reservations = List.copyOf(Objects.requireNonNullElse(reservations, List.of()));
        OffsetDateTime.parse(startedAt);
    }

    /// Facts of a single run.
    public RunFacts(
            String workload,
            String system,
            String cluster,
            int nodes,
            int clients,
            double rate,
            long timeNanos,
            long timeoutNanos,
            int keys,
            List<String> faults,
            long seed,
            @Nullable String bug,
            boolean fsync,
            boolean stopOnViolation,
            List<String> checks,
            long originNanos,
            String startedAt,
            String command,
            List<String> reservations) {
        this(
                workload,
                system,
                cluster,
                nodes,
                clients,
                rate,
                timeNanos,
                timeoutNanos,
                keys,
                faults,
                seed,
                bug,
                fsync,
                stopOnViolation,
                checks,
                originNanos,
                startedAt,
                command,
                reservations,
                List.of(),
                false,
                0);
    }

    /// The length of the load that the user asked for.
    public long requestedNanos() {
        return timeNanos - addedNanos;
    }

    /// Whether real programs ran in virtual time.
    @JsonIgnore
    public boolean isInVirtualTime() {
        return List.of("jvm", "jvms", "virtual").contains(cluster);
    }

    /// Whether the load is the user's own, and these nodes are not replicas of one program.
    public boolean isOfApplication(List<String> nodeNames) {
        boolean areReplicas =
                nodeNames.size() > 1 && nodeNames.stream().allMatch(node -> node.matches("n\\d+"));
        return List.of("operations", "tests").contains(workload) && !areReplicas;
    }

    /// The command that carries out the plan of a run of programs in virtual time with real processes; empty for other runs.
    public Optional<String> commandForProcesses() {
        // The command of a JUnit test has no such option.
        if (!isInVirtualTime() || command.startsWith("mvn ")) {
            return Optional.empty();
        }
        String there = "--cluster process";
        String replaced = command.replaceFirst("--cluster (one-jvm|jvms?|virtual)", there);
        String whole = replaced.equals(command) ? command + " " + there : replaced;
        return Optional.of(whole.replaceFirst(" --disk (strict|lenient)", ""));
    }

    /// Returns the sentence with which reports name the planted bug; empty if the run has none.
    public Optional<String> describePlantedBug() {
        return Optional.ofNullable(bug)
                .map(
                        "The bug \"%s\" was planted in the nodes of this run: a violation is expected."
                                ::formatted);
    }

    /// What `--cluster` calls a cluster that files know by this name.
    public static String clusterWord(String stored) {
        return stored.equals("jvm") ? "one-jvm" : stored;
    }

    /// The same run as one of a search.
    public RunFacts inSearch() {
        return new RunFacts(
                workload,
                system,
                cluster,
                nodes,
                clients,
                rate,
                timeNanos,
                timeoutNanos,
                keys,
                faults,
                seed,
                bug,
                fsync,
                stopOnViolation,
                checks,
                originNanos,
                startedAt,
                command,
                reservations,
                bounds,
                true,
                addedNanos);
    }

    /// The kinds of fault of which at least one strike must have had an effect in this run.
    public List<String> neededFaults() {
        return ofSearch ? List.of() : faultKinds();
    }

    /// The kinds of the faults, such as `partition`, in the order of the faults.
    public List<String> faultKinds() {
        return faults.stream().map(fault -> fault.split(" ", 2)[0]).distinct().toList();
    }
}
