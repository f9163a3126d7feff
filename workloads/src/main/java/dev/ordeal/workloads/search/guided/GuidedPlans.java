package dev.ordeal.workloads.search.guided;

import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.coverage.Candidate;
import dev.ordeal.workloads.search.coverage.Corpus;
import dev.ordeal.workloads.search.coverage.Features;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Numbers the tries, and learns from them by generations. A try depends only on the seed and on earlier generations, so the tries are the
/// same however many are carried out at once.
final class GuidedPlans {
    /// Generations double from this size, because the first tries teach most.
    private static final int FIRST_GENERATION = 8;

    private static final int GENERATION = 64;

    final Planner planner;
    private final RunRules rules;
    private final Map<String, Integer> behaviourNumbers = new LinkedHashMap<>();

    /// What the planner learns when this generation is over.
    private final List<Runnable> pending = new ArrayList<>();

    private int tries;
    private int generationEnd;
    private int nextSize = FIRST_GENERATION;

    GuidedPlans(Space space) {
        planner = new Planner(space);
        rules = space.rules();
        generationEnd = planner.surveys();
    }

    /// The number of tries that it has learned from, and so the index of the next one.
    int tries() {
        return tries;
    }

    /// The first try that cannot be drawn yet.
    int generationEnd() {
        return generationEnd;
    }

    Set<String> behaviours() {
        return Collections.unmodifiableSet(behaviourNumbers.keySet());
    }

    /// Whether the next try only asks if the system runs with another number of nodes, which nobody has claimed.
    boolean isAtOptionalSurvey() {
        return tries > 0 && tries < planner.surveys();
    }

    Scenario plan(int index) {
        return planner.draw(index).scenario().withRules(rules);
    }

    CoverageDelta lesson(Observation ofNextTry) {
        return CoverageDelta.of(ofNextTry, behaviourNumbers);
    }

    /// Takes what the next try has shown.
    void learn(CoverageDelta lesson) {
        int index = tries++;
        Observation seen = lesson.observation();
        // The tails of a violated plan would show its violation again, and a survey is long and
        // dull.
        Candidate plan =
                index < planner.surveys()
                                || seen.behaviours().isEmpty()
                                || seen.result() != ExitCode.VALID
                        ? null
                        : planner.draw(index);
        List<Corpus.Entry> entries = new ArrayList<>();
        seen.behaviours()
                .forEach((name, nanos) -> {
                    if (plan != null && nanos != Features.NO_TIME) {
                        entries.add(new Corpus.Entry(behaviourNumbers.size(), name, nanos, plan));
                    }
                    behaviourNumbers.put(name, behaviourNumbers.size());
                });
        pending.add(() -> teachPlanner(index, lesson, entries));
        if (tries == generationEnd) {
            pending.forEach(Runnable::run);
            pending.clear();
            generationEnd += nextSize;
            nextSize = Math.min(GENERATION, 2 * nextSize);
        }
    }

    private void teachPlanner(int index, CoverageDelta lesson, List<Corpus.Entry> entries) {
        if (index < planner.surveys()) {
            planner.learnSurvey(index, lesson.observation());
        }
        if (!entries.isEmpty()) {
            planner.corpus.keep(entries);
        }
        lesson.knownNumbers().forEach(planner.corpus::count);
        for (String name : lesson.observation().behaviours().keySet()) {
            if (name.startsWith(Features.EVENT)) {
                planner.events.add(name.substring(Features.EVENT.length()));
            } else if (name.startsWith(Features.IN_START)) {
                planner.events.addOfStart(name.substring(Features.IN_START.length()));
            }
        }
    }
}
