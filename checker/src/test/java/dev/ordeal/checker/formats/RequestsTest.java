package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.InModelsWords;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.judge.Verification;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// No verdict rests on a part of a request. Most cases are in `requests.txt`.
@Tag("landing")
public final class RequestsTest {
    @TempDir private Path directory;

    /// @param printed the sentence of the verdict or of the refusal, and the notes
    private record Checked(String verdict, String printed) {}

    static Stream<String> cases() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(RequestsTest.class.getResourceAsStream("requests.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"));
        }
    }

    private History read(String text, String check, String options) throws IOException {
        Path file = Files.writeString(directory.resolve("history"), text.replace('\'', '"'));
        Import how =
                Import.USUAL
                        .withModel(check.replaceAll(" from .*", "").replaceAll(".* ", ""))
                        .withVocabulary(KnownOperations.of(check));
        String[] words = options.split(" ", -1);
        for (int i = 0; i + 1 < words.length; i += 2) {
            List<String> rules = List.of(words[i + 1].split(",", -1));
            how =
                    switch (words[i]) {
                        case "--fields" -> how.withFields(rules);
                        case "--operations" -> how.withOperations(rules);
                        default -> how.withAnswers(words[i + 1]);
                    };
        }
        return Histories.read(file, Histories.sniff(file, how.rules().fields()), how);
    }

    private Checked check(String text, String model, String options) throws IOException {
        String check = "linearizable " + model;
        try {
            History history = read(text, check, options);
            Verdict verdict = Recorded.judge(history, check).verdict();
            return new Checked(verdict.label(), verdict.sentence() + history.notes());
        } catch (HistoryFormatException e) {
            return new Checked("refused", String.valueOf(e.getMessage()));
        }
    }

    /// Writes calls such as `Op:'get' > Value:1` one after the other.
    ///
    /// @param form of one call, with its number, request, response, start and end
    private static String write(String calls, String form) {
        StringBuilder text = new StringBuilder();
        String[] each = calls.replaceAll("(\\w+):", "'$1':").split(";", -1);
        for (int i = 0; i < each.length; i++) {
            String[] sides = (each[i] + " > ").split(" > ", -1);
            text.append(form.formatted(i, sides[0], sides[1], 10_000 * i, 10_000 * i + 5_000));
        }
        return text.toString();
    }

    private static String asOperations(String calls) {
        return write(
                calls, "{'ClientId':0,'Input':{%2$s},'Call':%4$s,'Output':{%3$s},'Return':%5$s}%n");
    }

    private static String asEvents(String calls) {
        return write(
                calls,
                "{'ClientId':0,'Kind':false,'Value':{%2$s},'Id':%1$s}%n{'ClientId':0,'Kind':true,'Value':{%3$s},'Id':%1$s}%n");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void porcupinesOperationsAndEventsGetTheSameVerdict(String line) throws IOException {
        String[] parts = line.split(" \\| ", -1);
        assertCase(asOperations(parts[1]), parts);
        assertCase(asEvents(parts[1]), parts);
    }

    private void assertCase(String text, String[] parts) throws IOException {
        Checked checked = check(text, parts[0], "");
        assertThat(checked.verdict).as("%s%s", text, checked).isEqualTo(parts[2]);
        for (String more : List.of(parts).subList(3, parts.length)) {
            String[] sides = more.split(" => | -> ", -1);
            if (!more.contains(" -> ")) {
                assertThat(checked.printed).as("%s", text).contains(sides[0]);
            }
            if (sides.length > 1) {
                Checked other = check(text, parts[0], sides[0]);
                assertThat(other.verdict).as("%s%s: %s", text, sides[0], other).isEqualTo(sides[1]);
            }
        }
    }

    /// Each file has a put to the bucket p, one to q, and a get that reads p.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ``                                   | {'op':'%s','my_bucket':'%s','key':'o','value':%s,'result':%s,'start':%s,'end':%s}
                    op,my_bucket,key,value,result,start,end | %s,%s,o,%s,%s,%s,%s
                    ``                                   | {'process':0,'type':'invoke','f':'%1$s','my_bucket':'%2$s','key':'o','value':%3$s} {'process':0,'type':'ok','f':'%1$s','key':'o','value':%4$s}
                    ``                                   | {:process 0 :type :invoke :f :%1$s :my_bucket :%2$s :key :o :value %3$s} {:process 0 :type :ok :f :%1$s :my_bucket :%2$s :key :o :value %4$s}
                    """)
    void aPartOfTheKeyIsNoticedInEveryFormat(String header, String form) throws IOException {
        String text =
                String.join(
                        "\n",
                        header,
                        form.formatted("put", "p", 5, 5, 10_000, 15_000),
                        form.formatted("put", "q", 6, 6, 20_000, 25_000),
                        form.formatted(
                                "get",
                                "p",
                                form.startsWith("{:") ? "nil" : "null",
                                5,
                                30_000,
                                35_000),
                        "");
        assertCase(
                text.replace("} {", "}\n{").stripLeading(),
                new String[] {
                    "kv",
                    "",
                    "undecided",
                    "--fields my_bucket=key-part => valid",
                    "--fields my_bucket=ignored => violated"
                });
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 2, 2, valid", "5, 5, 3, 3, violated", "0, 1, 1, 2, undecided"})
    void theVersionOfALineIsCheckedUnlessItIsACondition(
            int first, int firstRead, int second, int secondRead, String verdict)
            throws IOException {
        String text =
                """
                {'op':'put','value':'a','version':%s,'start':10000,'end':15000}
                {'op':'get','result':'a','version':%s,'start':20000,'end':25000}
                {'op':'put','value':'b','version':%s,'start':30000,'end':35000}
                {'op':'get','result':'b','version':%s,'start':40000,'end':45000}
                """
                        .formatted(first, firstRead, second, secondRead);
        assertThat(check(text, "kv", "").verdict).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"true, valid", "false, violated"})
    void theOrderOfPorcupinesEventsSaysWhichCallsOverlap(boolean overlap, String verdict)
            throws IOException {
        String returns = "{'Kind':true,'Value':{},'Id':0},";
        String text =
                "[{'Kind':false,'Value':{'Op':'write','Value':1},'Id':0},%s{'Kind':false,'Value':{'Op':'read'},'Id':1},%s{'Kind':true,'Value':{'Found':false},'Id':1},{'Kind':false,'Value':{'Op':'write','Value':2},'Id':0}]"
                        .formatted(overlap ? "" : returns, overlap ? returns : "");
        assertThat(check(text, "register", "").verdict).isEqualTo(verdict);
    }

    @Test
    void aReturnWithoutItsCallIsRefused() throws IOException {
        assertThat(check("{'Kind':true,'Value':{},'Id':3}", "register", "").printed)
                .contains("line 1", "Id 3");
    }

    @Test
    void aHistoryThatWasReadWithoutItsModelKeepsItsDoubts() throws IOException {
        String text =
                asOperations(
                        "Op:'put',Value:'a',Tag:1; Op:'put',Value:'b',Tag:2; Op:'get' > Value:'b'");
        String check = "linearizable kv";
        Import how = Import.USUAL.withModel("kv").withVocabulary(KnownOperations.of(check));
        History history = InModelsWords.of(read(text, "", ""), how).withClockSkew(1);

        assertThat(Recorded.judge(history, check).verdict().label()).isEqualTo("undecided");
        assertThat(history.without(List.of("put")).doubts().unread()).isEmpty();
    }

    @Test
    void aVerdictIsNotConfirmedWithoutTheOptionThatItNeeded() throws IOException {
        String text =
                asOperations(
                        "Op:'put',Value:'a',Tag:1; Op:'put',Value:'b',Tag:2; Op:'get' > Value:'b'");
        String check = "linearizable kv";
        String option = "--fields Input.Tag=ignored";
        Judgement valid = new Judgement(List.of(Recorded.judge(read(text, check, option), check)));
        for (String options : List.of(option, "")) {
            RunRecord run =
                    new RunRecord(
                            read(text, check, options),
                            List.of(),
                            List.of(check),
                            Expectations.none());
            assertThat(
                            Verification.of(valid, run, Bounds.defaults())
                                    .getFirst()
                                    .objection()
                                    .isPresent())
                    .isEqualTo(options.isEmpty());
        }
    }

    /// An object whose `put` succeeds only with the tag that the previous one answered.
    public static final class Tagged implements Model<Object> {
        @Override
        public String name() {
            return "tagged";
        }

        @Override
        public Object initial() {
            return "";
        }

        @Override
        public boolean takesWholeCalls() {
            return true;
        }

        @Override
        public Optional<Object> step(Object tag, Call call) {
            boolean matches = tag.equals(((Map<?, ?>) call.argument()).get("IfMatch"));
            if (!(call.result() instanceof Result.Value(Map<?, ?> response))) {
                return Optional.of(tag);
            }
            if (response.containsKey("ETag")) {
                return matches ? Optional.ofNullable(response.get("ETag")) : Optional.empty();
            }
            return matches ? Optional.empty() : Optional.of(tag);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    IfMatch:'1' > Status:200,ETag:'2' | valid
                    IfMatch:'0' > Status:412          | valid
                    IfMatch:'1' > Status:503          | valid
                    IfMatch:'0' > Status:200,ETag:'2' | violated
                    IfMatch:'1' > Status:412          | violated
                    """)
    void aModelOfTheUsersGetsWholeRequestsAndResponses(String second, String verdict)
            throws IOException {
        String calls =
                "Op:'put',Value:1,IfMatch:'' > Status:200,ETag:'1'; Op:'put',Value:2," + second;
        String eventLines =
                write(
                                calls.replace("Op:", "f:"),
                                "{'process':0,'type':'invoke',%2$s}%n{'process':0,'type':'ok','f':'put',%3$s}%n")
                        .replace("'ok','f':'put','Status':503", "'info','f':'put'");
        for (String text : List.of(asOperations(calls), asEvents(calls), eventLines)) {
            Checked checked = check(text, Tagged.class.getName(), "");
            assertThat(checked.verdict).as("%s%s", text, checked).isEqualTo(verdict);
            assertThat(checked.printed).doesNotContain("not used");
        }
    }

    /// Each call is a client, an operation and its start in ms. It takes 1 ms, and an `acquire` asks for a lease of 100 ms.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lease-lock     | a acquire 0, b acquire 150                                  | valid
                    lease-lock     | a acquire 0, b acquire 50                                   | violated
                    lease-lock     | a acquire 0, a release 150, b acquire 160                   | valid
                    lease-lock     | a acquire 0, b acquire 150, a release 160                   | violated
                    lease-lock     | a acquire 0, a refresh 80, b acquire 150                    | violated
                    lease-lock     | a acquire 0, a refresh 80, b acquire 190                    | valid
                    lease-lock     | a acquire 0, a refresh 120, b acquire 150                   | violated
                    lease-lock     | a acquire 0, a release 120, a acquire 130, b acquire 150    | violated
                    lease-lock     | a acquire 0, a acquire 120, b acquire 230, c acquire 340    | valid
                    reentrant-lock | a acquire 0, a acquire 10, a release 20, b acquire 150      | valid
                    reentrant-lock | a acquire 0, a acquire 60, a release 70, b acquire 150      | violated
                    lock           | a acquire 0, b acquire 150                                  | undecided
                    """)
    void aLeaseMayEndAfterItsTimeToLive(String model, String calls, String verdict)
            throws IOException {
        for (String form :
                List.of(
                        "{'client':'%s','op':'%s','start_ms':%s,'end_ms':%s%s}%n",
                        "{'process':'%1$s','type':'invoke','f':'%2$s','time_ms':%3$s%5$s}%n{'process':'%1$s','type':'ok','f':'%2$s','time_ms':%4$s}%n")) {
            StringBuilder text = new StringBuilder();
            for (String call : calls.split(", ", -1)) {
                String[] words = call.split(" ", -1);
                int start = Integer.parseInt(words[2]);
                String ttl = words[1].equals("acquire") ? ",'ttl_ms':100" : "";
                text.append(form.formatted(words[0], words[1], start, start + 1, ttl));
            }
            Checked checked = check(text.toString(), model, "");
            assertThat(checked.verdict).as("%s%s", text, checked).isEqualTo(verdict);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"5E+02 | violated", "'5E+02' | violated", "2.5E+02 | valid"})
    void aTimeToLiveMayHaveAnExponent(String ttl, String verdict) throws IOException {
        String text =
                """
                {'client':'a','op':'acquire','ttl_ms':%s,'start_ms':0,'end_ms':1}
                {'client':'b','op':'acquire','ttl_ms':100,'start_ms':400,'end_ms':401}
                """
                        .formatted(ttl);
        assertThat(check(text, "lease-lock", "").verdict).isEqualTo(verdict);
    }

    @Test
    void aTimeToLiveNeedsAUnit() throws IOException {
        String text =
                """
                {'client':'a','op':'acquire','ttl':1,'start_ms':0,'end_ms':1}
                {'client':'b','op':'acquire','ttl':1,'start_ms':500,'end_ms':501}
                """;
        assertCase(
                text,
                new String[] {
                    "lease-lock",
                    "",
                    "undecided",
                    "--fields ttl=ttl_ms => valid",
                    "--fields ttl=ttl_s -> violated"
                });
    }

    /// The values are digits, as are the revisions, versions, offsets and keys beside them.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    versioned-register | a write [1,'2']; a write [2,'1']; b read > [2,'1']                          | valid
                    versioned-register | a write [null,'2']; b read > [2,'2']                                        | violated
                    versioned-register | a write [null,'1']; b read > [1,1]                                          | valid
                    etcd               | a put '2' > {'revision':2}; b get > {'value':2,'revision':2,'mod-revision':2} | valid
                    etcd               | a put@7 'v'; a put@8 '2'; b range ['0','9'] > {'kvs':[['7','v'],['8','2']],'count':2,'revision':3} | valid
                    """)
    void onlyValuesAreRespelled(String model, String calls, String verdict) throws IOException {
        String text = Recorded.files(List.of(calls.split("; ", -1))).getFirst();
        Checked checked = check(text, model, "");
        assertThat(checked.verdict).as("%s", checked).isEqualTo(verdict);
    }
}
