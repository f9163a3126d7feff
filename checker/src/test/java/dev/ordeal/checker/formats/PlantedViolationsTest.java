package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// For each model and format, one answer decides the verdict. So no reader and no model can drop it unnoticed.
@Tag("landing")
class PlantedViolationsTest {
    /// The check, its operations [as a test records them][Recorded#of], and a right and a wrong answer in place of `?`.
    private static final String EXAMPLES =
            """
            register            | a write 5; b read > ?                                      | 5     | 6
            cas-register        | a write 5; a cas [5,6]; b read > ?                         | 6     | 5
            get-and-set         | a swap 5 > null; b swap 6 > ?                              | 5     | 7
            versioned-register  | a write [null,5] > [1,5]; b read > ?                       | [1,5] | [2,5]
            versioned-register  | a write [null,5] > [1,5]; b read > [?,5]                   | '1'   | '2'
            revision-register   | a write [null,5] > [4,5]; b read > ?                       | [4,5] | [3,5]
            watch               | a put 5; a put 6; b watch > ?                              | [5,6] | [6,5]
            versioned-put       | a put [5,0]; b get > ?                                     | [5,1] | [5,2]
            upsert              | a upsert > 5; b read > ?                                   | 5     | 6
            kv                  | a put 5; b get > ?                                         | 5     | 6
            kv-append           | a append 'p'; a append 'q'; b get > ?                      | 'pq'  | 'q'
            kv-lists            | a append 'p'; b read > ?                                   | ['p'] | ['q']
            etcd                | a put 5 > {'revision':?}; b get > 5                        | 2     | 3
            append-list         | a append 5; a append 6; b read > ?                         | [5,6] | [6]
            declared-list       | a declare [5,6]; b read > ?                                | [5,6] | [5]
            multi-register      | a write {'p':5,'q':6}; b read > {'p':5,'q':?}              | 6     | 5
            bank                | a read > {'p':5,'q':6}; b read > {'p':5,'q':?}             | 6     | 7
            overdraft-bank      | a read > {'p':-5,'q':6}; b read > {'p':-5,'q':?}           | 6     | 7
            mutex               | a acquire > true; b acquire > ?                            | false | true
            lock                | a acquire > true; b acquire > ?                            | false | true
            lease-lock          | a acquire > true; b acquire > ?                            | false | true
            reentrant-lock      | a acquire > true; b acquire > ?                            | false | true
            semaphore from 1    | a acquire > true; b acquire > ?                            | false | true
            counter             | a add 5; b read > ?                                        | 5     | 4
            set                 | a add 5; a add 6; b read > ?                               | [6,5] | [6]
            queue               | a enqueue 5; a enqueue 6; b dequeue > ?                    | 5     | 6
            stack               | a push 5; a push 6; b pop > ?                              | 6     | 5
            priority-queue      | a insert 6; a insert 5; b poll > ?                         | 5     | 6
            bounded-queue from 2 | a enqueue 5; a enqueue 6; b dequeue > ?                   | 5     | 6
            unordered-queue     | a enqueue 5; b dequeue > ?                                 | 5     | 6
            at-least-once-queue | a enqueue 5; b dequeue > ?                                 | 5     | 6
            unique-ids          | a generate > 5; b generate > ?                             | 6     | 5
            monotonic-ids       | a generate > 5; b generate > ?                             | 6     | 4
            set-full            | a add 5; a add 6; b read > ?                               | [6,5] | [6]
            log                 | a send 'p' > ?; b poll > [[5,'p']]                         | 5     | 6
            log                 | a send 'p' > 5; b poll > [[5,'p']]; c poll > ?             | [[5,'p']] | [[6,'p']]
            log                 | a send 'p' > 5; b poll > [{'offset':?,'value':'p'}]        | 5     | 6
            log | a send [['send',7,8]] > [['send',7,[?,8]]]; b poll [['poll']] > [['poll',{'7':[[5,8]]}]] | 5 | 6
            log | a txn [['send',7,8]] > [['send',7,[5,8]]]; b txn [['poll']] > [['poll',{'7':?}]] | [[5,8]] | [[6,8]]
            strict-serializable list-append | a txn [['append',7,8]]; b txn [['r',7,null]] > [['r',7,?]] | [8] | []
            strict-serializable rw-register | a txn [['w',7,8]]; b txn [['r',7,null]] > [['r',7,?]]      | 8   | null
            """;

    /// Each of these is the format of one tool, for one model. `FormatsTest` and `EtcdFormatTest` have their violations.
    private static final Set<String> OF_ONE_MODEL = Set.of("porcupine-kv", "etcd");

    @TempDir private Path directory;

    record Example(String model, String operations, String right, String wrong) {
        String check() {
            return Models.named(model).isPresent() ? "linearizable " + model : model;
        }

        List<String> files(String answer) {
            List<String> calls = List.of(operations.replace("?", answer).split("; ", -1));
            return Stream.concat(
                            Recorded.files(calls).stream(),
                            Recorded.filesOfOtherTools(calls).stream())
                    .toList();
        }
    }

    static List<Example> examples() {
        return EXAMPLES.lines()
                .map(line -> line.split(" +\\| ", -1))
                .map(cells -> new Example(cells[0], cells[1], cells[2], cells[3]))
                .toList();
    }

    private Verdict verdict(String file, String check, String... answers) throws IOException {
        return Recorded.judge(Recorded.read(directory, file, check, answers), check).verdict();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void oneAnswerDecidesTheVerdict(Example example) throws IOException {
        for (String file : example.files(example.right)) {
            assertThat(verdict(file, example.check())).as(file).isInstanceOf(Verdict.Valid.class);
        }
        for (String file : example.files(example.wrong)) {
            assertThat(verdict(file, example.check()))
                    .as(file)
                    .isInstanceOf(Verdict.Violated.class);
        }
    }

    /// Except for ids, which may be any value.
    static Stream<Example> examplesWithFixedAnswers() {
        return examples().stream().filter(example -> !example.model.equals("unique-ids"));
    }

    @ParameterizedTest
    @MethodSource("examplesWithFixedAnswers")
    void anAnswerThatNobodyUnderstandsIsNotValid(Example example) throws IOException {
        for (String answer :
                List.of("'walnut'", "{'shell':'walnut','tree':3}", "[['walnut',2,3]]", "2.5")) {
            for (String file : example.files(answer)) {
                try {
                    assertThat(verdict(file, example.check()))
                            .as(file)
                            .isNotInstanceOf(Verdict.Valid.class);
                } catch (IllegalArgumentException refused) {
                    assertThat(refused).message().containsAnyOf("walnut", "2.5");
                }
            }
        }
    }

    @Test
    void everyModelAndFormatHasAnExample() throws IOException {
        assertThat(examples())
                .map(example -> example.model.replaceAll(" from .*", ""))
                .containsAll(Models.all().stream().map(Model::name).toList());
        Set<String> formats = new HashSet<>(OF_ONE_MODEL);
        for (String file : examples().getFirst().files("5")) {
            formats.add(
                    Histories.sniff(Files.writeString(directory.resolve("history"), file)).name());
        }
        assertThat(new KnownFormats().formats()).map(HistoryFormat::name).isSubsetOf(formats);
    }

    @Test
    void aListWithTheNewestElementFirstGetsAHint() throws IOException {
        String check = "linearizable append-list";
        for (String file : Recorded.files(List.of("a append 5", "a append 6", "b read > [6,5]"))) {
            assertThat(verdict(file, check).sentence()).endsWith("--answers read=reversed");
            assertThat(verdict(file, check, "read=reversed")).isInstanceOf(Verdict.Valid.class);
            assertThat(verdict(file.replace("[6,5]", "[6]"), check).sentence())
                    .doesNotContain("reversed");
        }
    }

    @Test
    void aRevisionThatEtcdIgnoresIsNamed() throws IOException {
        String file = Recorded.files(List.of("a put 5 > 9", "b get > 5")).getFirst();
        assertThat(verdict(file, "linearizable etcd").sentence()).contains("ignores", "answered 9");
    }
}
