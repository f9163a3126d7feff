package dev.ordeal.results.report.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.results.report.TinyRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the search with all permutations of small random histories.
@Tag("landing")
final class PrecedenceSearchTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 5_000 : 150;

    @TempDir Path folder;

    /// A form is `f argument result`, in which each `N` becomes a small number. The result `=` repeats the argument, and `!` refuses.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    cas-register | write N =; write N =; read null N; read null null; cas [N,N] =; cas [N,N] !
                    counter      | add N =; add N =; read null N
                    queue        | enqueue N =; enqueue N =; dequeue null N; dequeue null null
                    set          | add N =; add N =; read null [N]; read null [1,2]; read null []
                    append-list  | append N =; append N =; read null [N]; read null [N,N]
                    kv           | put "N" =; append "N" =; get null "N"; get null "NN"
                    mutex        | acquire null =; release null =
                    """)
    void noOrderIsLonger(String name, String forms) {
        Model<?> model = Models.named(name).orElseThrow();
        Random random = new Random(1);
        int violated = 0;
        for (int round = 0; round < HISTORIES; round++) {
            String lines = randomHistory(List.of(forms.split("; ", -1)), random);
            History history = TinyRun.history(folder, lines);
            if (Linearizability.check(history, model, Bounds.defaults()).getFirst().decision()
                    instanceof Decision.NotLinearizable violation) {
                violated++;
                List<Integer> core = Arrays.stream(violation.core()).boxed().toList();
                compare(history, model, core, lines);
                // Evidence is not minimal if the checker ran out of time.
                List<Integer> padded =
                        IntStream.range(0, history.size())
                                .filter(i ->
                                        core.contains(i)
                                                || (history.outcome(i) == Outcome.OK
                                                        && random.nextBoolean()))
                                .boxed()
                                .toList();
                compare(history, model, padded, lines);
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 5);
    }

    private static <S> void compare(
            History history, Model<S> model, List<Integer> evidence, String lines) {
        List<List<PrecedenceSearch.Step<S>>> legal = new ArrayList<>();
        new Permutations<>(history, model, evidence, legal).extend(0, model.initial(), List.of());
        PrecedenceSearch.Order<S> found =
                PrecedenceSearch.longest(history, model, evidence).orElseThrow();

        String description = evidence + " of\n" + lines;
        assertThat(legal)
                .as(description)
                .contains(found.steps())
                .allMatch(order -> order.size() <= found.steps().size());
        List<Integer> rest = new ArrayList<>(evidence);
        rest.removeAll(found.steps().stream().map(PrecedenceSearch.Step::operation).toList());
        assertThat(found.refused())
                .as(description)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        rest.stream().filter(next -> mayPrecede(history, next, rest)).toList());
    }

    private static boolean mayPrecede(History history, int next, List<Integer> rest) {
        return rest.stream()
                .allMatch(other -> history.invokeRank(next) < history.returnRank(other));
    }

    /// Collects every legal order in `legal`, without a graph, a cache or pruning.
    private record Permutations<S>(
            History history,
            Model<S> model,
            List<Integer> evidence,
            List<List<PrecedenceSearch.Step<S>>> legal) {
        void extend(int used, S state, List<PrecedenceSearch.Step<S>> order) {
            legal.add(order);
            List<Integer> rest = evidence.stream().filter(i -> (used & (1 << i)) == 0).toList();
            for (int next = 0; next < history.size(); next++) {
                Optional<S> after = model.step(state, Call.of(history, next));
                if ((used & (1 << next)) == 0
                        && after.isPresent()
                        && mayPrecede(history, next, rest)) {
                    List<PrecedenceSearch.Step<S>> longer = new ArrayList<>(order);
                    if (evidence.contains(next)) {
                        longer.add(new PrecedenceSearch.Step<>(next, state, after.get()));
                    }
                    extend(used | (1 << next), after.get(), longer);
                }
            }
        }
    }

    private static String randomHistory(List<String> forms, Random random) {
        String event = "{\"process\":%s,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n";
        StringBuilder lines = new StringBuilder();
        List<String> returns = new ArrayList<>();
        for (int process = 3 + random.nextInt(4); process > 0; process--) {
            String[] form =
                    Pattern.compile("N")
                            .matcher(forms.get(random.nextInt(forms.size())))
                            .replaceAll(place -> String.valueOf(1 + random.nextInt(3)))
                            .split(" ", -1);
            lines.append(event.formatted(process, "invoke", form[0], form[1]));
            returns.add(
                    switch (random.nextInt(8) == 0 ? "timeout" : form[2]) {
                        case "timeout" -> event.formatted(process, "info", form[0], form[1]);
                        case "!" ->
                                event.formatted(
                                        process,
                                        "fail",
                                        form[0],
                                        form[1] + ",\"error\":\"mismatch\"");
                        case "=" -> event.formatted(process, "ok", form[0], form[1]);
                        default -> event.formatted(process, "ok", form[0], form[2]);
                    });
            Collections.shuffle(returns, random);
            while (!returns.isEmpty() && (process == 1 || random.nextInt(3) > 0)) {
                lines.append(returns.removeLast());
            }
        }
        return lines.toString();
    }
}
