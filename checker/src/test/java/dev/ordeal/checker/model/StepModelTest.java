package dev.ordeal.checker.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Models that consist of a state and a function, on histories that are built in code.
final class StepModelTest {
    private record Versioned(@Nullable String value, int version) {}

    private static final StepModel<Versioned> VERSIONS =
            Model.of(
                    "versions",
                    new Versioned(null, 0),
                    (state, call) -> {
                        Versioned next =
                                call.f().equals("write")
                                        ? new Versioned(
                                                call.argument(String.class), state.version + 1)
                                        : state;
                        return call.couldAnswer(next) ? Optional.of(next) : Optional.empty();
                    });

    /// It may drop its entry at any time, but never gets it back.
    private static final Model<Set<String>> CACHE =
            Model.nondeterministic(
                    "cache",
                    "",
                    (state, call) ->
                            call.f().equals("write")
                                    ? List.of(
                                            Objects.requireNonNull(call.argument(String.class)), "")
                                    : Stream.of(state, "").filter(call::couldAnswer).toList());

    private final HistoryBuilder calls = new HistoryBuilder();
    private long nanos;

    private void write(String key, Object value) {
        calls.invoke(nanos++, "Ann", "write", key, value);
        calls.ok(nanos++, "Ann");
    }

    private void read(String key, Object value) {
        calls.invoke(nanos++, "Bob", "read", key);
        calls.returned(nanos++, "Bob", value);
    }

    private Finding check(Model<?> model) {
        return new Judge().linearizable(calls.build(), model);
    }

    @Test
    void recordsAreComparedByTheirFields() {
        read("x", new Versioned(null, 0));
        write("x", "1");
        read("x", Map.of("version", 1L, "value", "1"));
        write("x", "3");
        read("x", new Versioned("3", 2));
        write("x", "2");
        read("x", new Versioned("2", 3));
        assertThat(check(VERSIONS).verdict().label()).isEqualTo("valid");
    }

    @Test
    void aNumberIsNotTakenForATextThatWasWritten() {
        write("x", "1");
        read("x", 1);
        Model<Long> count =
                Model.of(
                        "count",
                        0L,
                        (state, call) ->
                                call.f().equals("write")
                                        ? Optional.of(state + 1)
                                        : Optional.of(state).filter(call::couldAnswer));
        assertThat(check(count).verdict().label()).isEqualTo("valid");
    }

    @Test
    void aViolationShowsTheStateBesideTheResult() {
        write("x", "1");
        read("x", new Versioned("1", 2));
        Finding finding = check(VERSIONS);
        assertThat(finding.verdict().label()).isEqualTo("violated");
        assertThat(Objects.requireNonNull(finding.details().keys().getFirst().furthest()).stuck())
                .singleElement()
                .asString()
                .contains(
                        "{value=\"1\", version=2}", "Versioned[value=\"1\", version=1 (Integer)]");
    }

    @Test
    void aCallWithAnUnknownOutcomeMayHaveHappenedOrNot() {
        calls.invoke(nanos++, "Cy", "write", "x", "a");
        calls.unknown(nanos++, "Cy");
        calls.invoke(nanos++, "Di", "write", "x", "b");
        calls.fail(nanos++, "Di");
        read("x", new Versioned(null, 0));
        read("x", new Versioned("a", 1));
        assertThat(check(VERSIONS).verdict().label()).isEqualTo("valid");
    }

    @Test
    void keysShareAStateOnRequest() {
        write("x", "a");
        read("y", new Versioned("a", 1));
        var history = calls.build();
        assertThat(new Judge().linearizable(history, VERSIONS).verdict().label())
                .isEqualTo("violated");
        assertThat(new Judge().linearizable(history, VERSIONS.acrossKeys()).verdict().label())
                .isEqualTo("valid");
    }

    @Test
    void anyOfSeveralNextStatesExplainsAHistory() {
        write("x", "a");
        read("x", "a");
        read("x", "");
        write("x", "b");
        read("x", "");
        assertThat(check(CACHE).verdict().label()).isEqualTo("valid");
    }

    @Test
    void aStateThatWasRuledOutDoesNotReturn() {
        write("x", "a");
        read("x", "");
        read("x", "a");
        assertThat(check(CACHE).verdict().label()).isEqualTo("violated");
    }

    @Test
    void aStepMustNotChangeItsStateInPlace() {
        write("x", "a");
        Model<List<Object>> model =
                Model.of(
                        "list",
                        new ArrayList<>(),
                        (state, call) -> {
                            state.add(call.argument());
                            return Optional.of(state);
                        });
        assertThatThrownBy(() -> check(model)).hasMessageContaining("changed its state in place");
    }

    @Test
    void aReadMustNotChangeTheState() {
        read("x", 0);
        assertThatThrownBy(() -> check(Model.of("ids", 0L, (next, call) -> Optional.of(next + 1))))
                .hasMessageContaining("changes the state from 0 to 1");
    }

    @Test
    void aModelWithTheNameOfOursIsNotTakenForIt() {
        read("x", 7);
        Finding finding =
                check(
                        Model.of(
                                "counter",
                                7,
                                (state, call) -> Optional.of(state).filter(call::couldAnswer)));
        assertThat(finding.verdict().label()).isEqualTo("valid");
        assertThat(finding.check()).isEqualTo("linearizable own counter");
        assertThat(finding.details().model()).isEqualTo("own counter");
    }

    @Test
    void aMissingResultIsNotAnAbsentOne() {
        Call unknown = new Call("read", "x", Absent.ABSENT, new Result.Unknown(), Outcome.UNKNOWN);
        Call absent =
                new Call("read", "x", Absent.ABSENT, new Result.Value(Absent.ABSENT), Outcome.OK);
        assertThatThrownBy(() -> unknown.result(String.class)).hasMessageContaining("hasResult()");
        assertThat(absent.result(String.class)).isNull();
        assertThat(absent.couldAnswer(null)).isTrue();
        assertThat(absent.couldAnswer("absent")).isFalse();
    }

    @Test
    void aRecordMustHaveEveryFieldOfAnArgument() {
        Call call =
                new Call(
                        "put",
                        "x",
                        Map.of("value", "a", "version", 1L, "ifMatch", "t1"),
                        new Result.Unknown(),
                        Outcome.OK);
        assertThatThrownBy(() -> call.argument(Versioned.class)).hasMessageContaining("ifMatch");
    }

    @Test
    void anObjectThatIsNoValueIsRefused() {
        assertThatThrownBy(() -> write("x", new byte[1]))
                .hasMessageContaining("cannot hold a byte[]");
    }
}
