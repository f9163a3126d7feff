package dev.ordeal.applicationchecks.declared;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Declared checks on the orders 1 and 2, with given answers to their reads. In an answer, `ID` is the value that was looked up, `NOW`
/// differs each time, and `error` is none.
class LookupsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final HistoryInMemory log = new HistoryInMemory();
    private long now;
    private Responses responses = Responses.NONE;

    LookupsTest() {
        for (String value : List.of("1", "2")) {
            log.invoke(++now, 0, "buy", "k1", new Result.Value(value), null, null, 0);
            log.ok(++now, 0, "buy", "k1", new Result.Value(null), -1);
        }
        log.nemesis(new NemesisEvent.PhaseEntered(++now, RunPhase.HEAL));
        log.nemesis(new NemesisEvent.PhaseEntered(++now, RunPhase.FINAL));
    }

    private static DeclaredCheck check(Promise promise, Map<String, String> where, String wait) {
        List<String> values = promise instanceof Each ? List.of("value") : List.of();
        return new DeclaredCheck(
                "mine",
                promise,
                new DeclaredCheck.Source(false, false, values),
                new TreeMap<>(where),
                !wait.equals("false"),
                !wait.isEmpty());
    }

    private void read(DeclaredCheck check, Function<String, String> answers)
            throws JsonProcessingException {
        History load = log.exactHistory();
        for (DeclaredCheck.Read read :
                Stream.concat(check.reads(load).stream(), check.allReads(load).optional().stream())
                        .toList()) {
            long process = ++now;
            log.invoke(
                    now, process, read.f(), null, new Result.Value(read.values()), null, null, 0);
            String id = String.valueOf(read.values().get("value"));
            String answer = answers.apply(id).replace("ID", id).replace("NOW", "" + now);
            if (answer.equals("error")) {
                log.info(++now, process, read.f(), null, "HTTP 500");
            } else {
                Object json = new ObjectMapper().readValue(answer, Object.class);
                log.responded(++now, process, responses);
                log.ok(now, process, read.f(), null, new Result.Value(json), -1);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"id":ID}           | {"id":ID}           | null                 |      | valid     | each of 2
                    {"id":ID}           | {"id":ID}           | error                |      | valid     | each of 2
                    {"all":[ID]}        | {"all":[ID]}        | {"all":[]}           |      | valid     | each of 2
                    "<p>ID paid NOW"    | "<p>ID paid NOW"    | "<p>ID unknown NOW"  |      | valid     | each of 2
                    {"all":[]}          | {"all":[]}          | {"all":[]}           |      | undecided | Add  result: /all
                    {"all":[],"t":NOW}  | {"all":[],"t":NOW}  | {"all":[],"t":NOW}   |      | undecided | Add  result: /all
                    {"id":ID}           | {}                  | {}                   |      | undecided | Add  where: {/id: "{value}"}
                    {"id":ID}           | {}                  | {}                   | /id  | violated  | value 2 was acknowledged
                    {}                  | {}                  | {}                   | /id  | violated  | value 1 was acknowledged
                    {"no":ID}           | {"no":ID}           | {"no":ID}            | /id  | violated  | value 1 was acknowledged
                    {"id":ID}           | {"id":ID}           | {"id":ID}            | /id  | undecided | absent: [200 TEXT]
                    "<p>ID paid NOW"    | "<p>ID unknown NOW" | "<p>ID unknown NOW"  |      | undecided | value 2 may be lost
                    {"id":ID}           | {"id":ID}           | null                 | /di  | undecided | there is no /di
                    {"id":ID}           | null                | null                 | /di  | violated  | value 2 was acknowledged
                    """)
    void aLookupMustBeAbleToFail(
            String first, String second, String unsent, String pointer, String label, String words)
            throws JsonProcessingException {
        DeclaredCheck check =
                check(
                        new Each("buy", 0, false),
                        pointer == null ? Map.of() : Map.of(pointer, "{value}"),
                        "true");
        read(check, id -> Map.of("1", first, "2", second).getOrDefault(id, unsent));
        Finding finding = check.judge(log.exactHistory(), Duration.ZERO);
        assertThat(finding.verdict().label()).isEqualTo(label);
        assertThat(finding.verdict().sentence()).contains(words);
        assertThat(
                        check.judge(log.exactHistory(), PATIENCE)
                                .isUndecidedBecause(UndecidedReason.WORK_PENDING))
                .isEqualTo(!label.equals("valid"));
    }

    @ParameterizedTest
    @CsvSource({
        "7, 1000008",
        "ord_00000007, ord_01000008",
        "9d582606-4e72-497d-9b76-5c7b4b2cbe2e, 9d582606-4e72-497d-9b76-5c7b4b3dcf3f",
        "ü, ü10000001"
    })
    void anUnsentValueHasTheFormOfASentOne(String sent, String unsent) {
        assertThat(UnsentLookups.unsentValue(sent, Set.of(sent), 1)).isEqualTo(unsent);
        assertThat(UnsentLookups.unsentValue(sent, Set.of(sent), 2)).isNotIn(sent, unsent);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /id | [{"id":null},{"id":null}] | undecided | has a null at /id
                    ''  | {"all":[1,1]}             | undecided | result: /all
                    ''  | [{"all":[1,1]}]           | valid     | no duplicate in 1 row
                    """)
    void uniqueMustCompareSomething(String pointer, String answer, String label, String words)
            throws JsonProcessingException {
        DeclaredCheck check = check(new Unique(List.of(pointer), "", 0), Map.of(), "");
        read(check, id -> answer);
        Finding finding = check.judge(log.exactHistory(), PATIENCE);
        assertThat(finding.verdict().label()).isEqualTo(label);
        assertThat(finding.verdict().sentence()).contains(words);
    }

    /// The answers are those soon after healing, and when the time is over.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    each    | true  | []    | [1]   | valid     | each of 2
                    each    | ''    | []    | [1]   | valid     | wait: false  if it must never happen
                    each    | true  | [1]   | []    | violated  | gone at a later read (if rows may expire, add  wait: false
                    each    | false | [1]   | []    | valid     | each of 2
                    each    | false | []    | [1]   | violated  | was not found
                    each    | false | [1]   | error | undecided | could not read
                    each    | true  | error | [1]   | valid     | each of 2
                    no_rows | false | []    | [1]   | violated  | found 1 row
                    no_rows | ''    | [1]   | []    | undecided | At first, mine: the query found 1 row
                    unique  | false | [1]   | [1,1] | violated  | 2 times
                    unique  | ''    | [1]   | []    | valid     | no duplicate in 1 row
                    total   | false | 2     | 0     | valid     | lies between
                    total   | false | 2     | 3     | violated  | is 3
                    total   | true  | 2     | 0     | violated  | right at an earlier read
                    """)
    void aLaterReadExcusesMissingWorkOrShowsADuplicate(
            String kind, String wait, String first, String later, String label, String words)
            throws JsonProcessingException {
        Promise promise =
                switch (kind) {
                    case "each" -> new Each("buy", 0, false);
                    case "no_rows" -> new NoRows("select");
                    case "unique" -> new Unique(List.of(""), "", 0);
                    default -> new Total(new TreeMap<>(Map.of("buy", "1")), "0", "", false);
                };
        DeclaredCheck check = check(promise, Map.of(), wait);
        read(check, id -> id.length() > 4 ? "null" : first);
        now += PATIENCE.toNanos();
        log.nemesis(LateWork.event(now, "waited"));
        read(check, id -> id.length() > 4 ? "null" : later);

        Finding finding = check.judge(log.exactHistory(), PATIENCE);
        assertThat(finding.verdict().label()).isEqualTo(label);
        assertThat(finding.verdict().sentence() + finding.bounds()).contains(words);
        assertThat(finding.bounds().isEmpty()).isEqualTo(!wait.isEmpty() || !kind.equals("each"));
    }

    @Test
    void aCheckThatDoesNotWaitKeepsThePassOfAnEarlierRun() throws JsonProcessingException {
        DeclaredCheck check = check(new Each("buy", 0, false), Map.of(), "false");
        read(check, id -> "null");
        EarlierResult passed = new EarlierResult(true, null, List.of());
        assertThat(check.judge(log.exactHistory(), PATIENCE, passed).verdict().label())
                .isEqualTo("valid");
    }

    @ParameterizedTest
    @CsvSource({
        "each,   '[{\"id\":1},{\"id\":2}]', valid",
        "each,   '[{\"id\":1}]',            undecided",
        "unique, '[{\"id\":1},{\"id\":2}]', undecided",
        "unique, '[{\"id\":1},{\"id\":1}]', violated",
        "total,  '[{\"id\":2}]',            undecided",
        "total,  '[{\"id\":9}]',            undecided"
    })
    void aFirstPageProvesOnlyWhatItHas(String kind, String page, String verdict)
            throws JsonProcessingException {
        responses = new Responses(200, List.of(), null, 0, "{next: Link}", "");
        DeclaredCheck check =
                switch (kind) {
                    case "each" ->
                            check(new Each("buy", 0, false), Map.of("/id", "{value}"), "false");
                    case "unique" -> check(new Unique(List.of("/id"), "", 0), Map.of(), "false");
                    default ->
                            check(
                                    new Total(new TreeMap<>(Map.of("buy", "1")), "0", "/id", false),
                                    Map.of(),
                                    "false");
                };
        read(check, id -> page);

        Verdict found = check.judge(log.exactHistory(), PATIENCE).verdict();
        assertThat(found.label()).isEqualTo(verdict);
        assertThat(found.sentence().contains("pages: {next: Link}"))
                .isEqualTo(verdict.equals("undecided"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.1:8000/orders/17/, http://10.0.0.1:8000/orders/1000018/",
        "/v2/orders/17.json,              /v2/orders/1000018.json",
        "/v2/?order=17,                   /v2/?order=1000018"
    })
    void anUnsentUrlDiffersOnlyInItsId(String kept, String unsent) {
        assertThat(UnsentLookups.unsentValue(kept, Set.of(kept), 1)).isEqualTo(unsent);
    }
}
