package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random work of an honest and of a broken store, recorded plainly and in each known way.
@Tag("nightly")
final class RecordingsTest {
    private static final int SEEDS = 6;
    private static final int OPERATIONS = 40;

    /// The rule that explains a way, the operation, and its answers for yes and no: done or refused, there or absent. OLD and NEW are
    /// the values before and after it.
    private static final String WAYS =
"""
put=default         | put  | 'OK'                            | 'OK'
put=default         | put  | 0                               | 1
put=default         | put  | OLD                             | null
put=default         | put  | 200                             | 201
put=default         | put  | {'header':{'revision':NEW}}     | {'revision':NEW}
put=ignored         | put  | true                            | false
put=ignored         | put  | 'replaced'                      | 'fresh'
put.ok=ignored      | put  | {'Value':'','Ok':false}         | {'Value':'','Ok':false}
get=default         | get  | 'OLD'                           | '(nil)'
get=default         | get  | OLD                             | false
get=default         | get  | [OLD,true]                      | [0,false]
get=default         | get  | [[OLD]]                         | []
get=default         | get  | {'rows':[{'n':OLD}]}            | {'rows':[]}
get=default         | get  | {'status':200,'body':OLD}       | {'status':404}
get.ok=found        | get  | {'Value':OLD,'Ok':true}         | {'Value':0,'Ok':false}
get=http            | get  | OLD                             | 404
get=blank:absent    | get  | {'Value':OLD}                   | {'Value':''}
get.kvs.0.val=value | get  | {'kvs':[{'val':OLD}],'count':1} | {'count':0}
cas=default         | cas  | 1                               | 0
cas=default         | cas  | 'UPDATE 1'                      | 'UPDATE 0'
cas=default         | cas  | 200                             | 412
cas=default         | cas  | [OLD,true]                      | [OLD,false]
cas=default         | cas  | {'[applied]':true}              | {'[applied]':false,'v':OLD}
cas=default         | cas  | {'rows':[{'[applied]':true}]}   | {'rows':[{'[applied]':false}]}
cas=default         | cas  | {'value':NEW,'ok':true}         | {'value':OLD,'ok':false}
cas=errno           | cas  | 0                               | 1
cas=errno           | cas  | 0                               | 16
cas=old             | cas  | OLD                             | OLD
cas=new             | cas  | NEW                             | NEW
            cas=null:refused    | cas  | 'OK'                            | null
cas=-1:refused      | cas  | 1                               | -1
cas=exists:refused  | cas  | 'STORED'                        | 'EXISTS'
cas.lost=refused    | cas  | {'status':200,'lost':false}     | {'status':200,'lost':true}
cas.succeeded=done  | cas  | {'header':{},'succeeded':true}  | {'header':{}}
cas.prev=old        | cas  | {'ok':true,'prev':OLD}          | {'ok':true,'prev':OLD}
            cas=409:refused     | cas  | 200                             | 409
            cas.done=done       | cas  | {'done':true}                   | {'done':false}
            cas.v=null:refused  | cas  | {'ok':1,'v':OLD}                | {'ok':1,'v':null}
            del=default         | del  | 1                               | 0
del=default         | del  | {'deletedCount':1}              | {'deletedCount':0}
del=found           | del  | 204                             | 404
incr=default        | incr | '(integer) NEW'                 | '(integer) NEW'
incr=default        | incr | {'value':NEW}                   | {'value':NEW}
incr=old            | incr | OLD                             | 0
incr.n=value        | incr | {'ok':true,'n':NEW}             | {'ok':true,'n':NEW}
lock=default        | lock | 1                               | 0
lock=default        | lock | {'acquired':true}               | {'acquired':false}
lock=errno          | lock | 0                               | 16
lock=http           | lock | 200                             | 409
lock=null:refused   | lock | 'OK'                            | null
""";

    @TempDir private Path directory;

    record Way(String rule, String f, String yes, String no) {
        String check() {
            return f.equals("lock") ? "linearizable mutex" : "linearizable kv";
        }

        String record(Event event) {
            return event.request.startsWith(f)
                    ? event.answered(event.yes ? yes : no)
                    : event.plain();
        }
    }

    record Event(String request, boolean yes, @Nullable Long before, @Nullable Long after) {
        String answered(String answer) {
            return "a "
                    + request
                    + " > "
                    + answer.replace("OLD", "" + before).replace("NEW", "" + after);
        }

        String plain() {
            return switch (request.substring(0, request.indexOf('@'))) {
                case "put", "unlock" -> "a " + request;
                case "get" -> answered("OLD");
                case "incr" -> answered("NEW");
                default -> answered("" + yes);
            };
        }
    }

    static List<Way> ways() {
        return WAYS.lines()
                .map(line -> line.split(" +\\| ", -1))
                .map(parts -> new Way(parts[0], parts[1], parts[2], parts[3]))
                .toList();
    }

    /// With an odd seed, the store forgets some changes.
    private static List<Event> work(Way way, String key, long seed) {
        Random random = new Random(seed * 7_919);
        List<String> kinds =
                way.f.equals("lock")
                        ? List.of("lock", "lock", "unlock")
                        : List.of("put", "get", "cas", "del", "incr", way.f);
        List<Event> events = new ArrayList<>();
        Long state = null;
        while (events.size() < OPERATIONS) {
            String f = kinds.get(random.nextInt(kinds.size()));
            String request = f + "@" + key;
            long value = random.nextInt(4);
            long expected = random.nextInt(4);
            boolean matches = state != null && state == expected;
            Event event =
                    switch (f) {
                        case "put" -> new Event(request + " " + value, state != null, state, value);
                        case "get" -> new Event(request, state != null, state, state);
                        case "cas" ->
                                new Event(
                                        "%s [%s,%s]".formatted(request, expected, value),
                                        matches,
                                        state,
                                        matches ? Long.valueOf(value) : state);
                        case "incr" ->
                                new Event(
                                        request,
                                        state != null,
                                        state,
                                        state == null ? 1 : state + 1);
                        case "lock" -> new Event(request, state == null, state, 1L);
                        default -> new Event(request, state != null, state, null);
                    };
            if (event.yes || !f.equals("unlock")) {
                boolean forgets = seed % 2 == 1 && random.nextInt(8) == 0;
                events.add(event);
                state = forgets ? state : event.after;
                if (f.equals("cas") && !matches) {
                    // Some ways say what a refusal found. So the plain record says it too.
                    events.add(new Event("get@" + key, state != null, state, state));
                }
            }
        }
        return events;
    }

    private History read(Way way, Stream<String> operations, int seed, String... rules)
            throws IOException {
        return Recorded.read(
                directory, Recorded.files(operations.toList()).get(seed % 3), way.check(), rules);
    }

    private static String verdict(Way way, History history) {
        return Recorded.judge(history, way.check()).verdict().label();
    }

    @ParameterizedTest
    @MethodSource("ways")
    void theVerdictIsThatOfThePlainRecordOrUndecided(Way way) throws IOException {
        Set<String> verdicts = new HashSet<>();
        String plainly = way.f.equals("lock") ? "lock=default" : "incr=new,del=default";
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Event> events = work(way, "x", seed);
            String plain =
                    verdict(way, read(way, events.stream().map(Event::plain), seed, plainly));
            verdicts.add(plain);
            assertThat(plain).isIn(seed % 2 == 0 ? List.of("valid") : List.of("valid", "violated"));
            assertThat(verdict(way, read(way, events.stream().map(way::record), seed)))
                    .as("%s, seed %s", way, seed)
                    .isIn(plain, "undecided");
            assertThat(
                            verdict(
                                    way,
                                    read(
                                            way,
                                            events.stream().map(way::record),
                                            seed,
                                            plainly,
                                            way.rule)))
                    .as("%s with its rule, seed %s", way, seed)
                    .isEqualTo(plain);
        }
        assertThat(verdicts).containsExactlyInAnyOrder("valid", "violated");
    }

    @ParameterizedTest
    @MethodSource("ways")
    void aNewKeyChangesNothingAboutTheOldOne(Way way) throws IOException {
        int seed = 0;
        for (Way other : ways().stream().filter(each -> each.f.equals(way.f)).limit(6).toList()) {
            seed++;
            List<String> old = work(way, "x", seed).stream().map(way::record).toList();
            Stream<String> added = work(other, "y", seed / 2).stream().map(other::record);
            History alone = read(way, old.stream(), seed);
            History both = read(way, Stream.concat(old.stream(), added), seed);
            assertThat(both.operations().subList(0, old.size()))
                    .as("%s beside %s", way, other)
                    .isEqualTo(alone.operations());
            Finding before = Recorded.judge(alone, way.check());
            Finding after = Recorded.judge(both, way.check());
            assertThat(stateOfX(after)).as("%s beside %s", way, other).isEqualTo(stateOfX(before));
            if (before.verdict() instanceof Verdict.Violated) {
                assertThat(after.verdict()).isNotInstanceOf(Verdict.Valid.class);
            }
        }
    }

    private static KeyResult.State stateOfX(Finding finding) {
        return finding.details().keys().stream()
                .filter(key -> "x".equals(key.key()))
                .findFirst()
                .orElseThrow()
                .state();
    }
}
