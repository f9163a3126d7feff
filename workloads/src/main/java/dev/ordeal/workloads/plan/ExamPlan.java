package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Pause;
import dev.ordeal.nemesis.fault.Power;
import dev.ordeal.nemesis.fault.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The *exam* with which a run ends: when the cluster has healed, a node that the faults have hit becomes the only one that can be
/// elected, and its data are read.
///
/// @param node the first choice. The next one takes its place if the faults have spared it, or it leads already, or may never lead
/// @param absence takes the other nodes away
/// @param restart crashes the node after its exam, which is then repeated with what the node has on its disk; null: it is not
public record ExamPlan(
        NodeId node, Fault absence, @JsonSetter(nulls = Nulls.SET) @Nullable Fault restart) {
    /// The best comes first. A paused node finds the messages that it has missed in its sockets, and may not fall behind.
    private static final List<Fault> ABSENCES =
            List.of(
                    new Partition(Partition.Shape.ONE),
                    new Kill(Target.ONE),
                    new Pause(Target.ONE));

    private static final List<Fault> RESTARTS =
            List.of(new Kill(Target.ONE), new Power(Target.ONE));

    public ExamPlan {
        if (!ABSENCES.contains(absence)) {
            throw new IllegalArgumentException(
                    "absence must be partition one, kill one or pause one, not " + absence.text());
        }
        if (restart != null && !RESTARTS.contains(restart)) {
            throw new IllegalArgumentException(
                    "restart must be kill one or power one, not " + restart.text());
        }
    }

    /// Plans an exam with the best of these faults; empty if none of them takes any one node away.
    public static Optional<ExamPlan> of(NodeId node, List<Fault> allowed) {
        return selectFirst(ABSENCES, allowed).map(fault -> new ExamPlan(node, fault, null));
    }

    /// Returns the same exam, which is repeated after a restart if one of these faults allows that.
    public ExamPlan repeatedAfterRestart(List<Fault> allowed) {
        return new ExamPlan(node, absence, selectFirst(RESTARTS, allowed).orElse(null));
    }

    /// Returns the part of the exam that needs only such faults; empty if there is none.
    public Optional<ExamPlan> keepOnly(Predicate<Fault> isAllowed) {
        Fault kept = restart != null && isAllowed.test(restart) ? restart : null;
        return Optional.of(new ExamPlan(node, absence, kept))
                .filter(any -> isAllowed.test(absence));
    }

    private static Optional<Fault> selectFirst(List<Fault> ranked, List<Fault> allowed) {
        return ranked.stream().filter(allowed::contains).findFirst();
    }

    public List<Fault> listFaults() {
        return Stream.concat(Stream.of(absence), Stream.ofNullable(restart)).toList();
    }
}
