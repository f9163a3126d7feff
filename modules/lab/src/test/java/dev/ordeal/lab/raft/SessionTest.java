package dev.ordeal.lab.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class SessionTest {
    private static final Request READ = new Request.Read("k1");
    private static final Request WRITE = new Request.Write("c0", 1, "k1", "5");
    private static final Request CAS = new Request.Cas("c0", 1, "k1", "4", "5");
    private static final Request APPEND = new Request.Append("c0", 1, "k1", "5");
    private static final Request DELETE = new Request.Delete("c0", 1, "k1");
    private static final Request INCREMENT = new Request.Increment("c0", 1, "k1", 2);

    static Stream<Arguments> answers() {
        return Stream.of(
                arguments(READ, new Response.Done("4", null, 9), Completion.saw("4", 9)),
                arguments(READ, new Response.Done(null, null, 9), Completion.saw(null, 9)),
                arguments(READ, new Response.Done("", null, 9), Completion.saw("", 9)),
                arguments(
                        READ,
                        new Response.Done(null, List.of("1", "2"), 9),
                        Completion.saw(List.of("1", "2"), 9)),
                arguments(
                        new Request.Read("counter1"),
                        new Response.Done("4", null, 9),
                        Completion.saw(4L, 9)),
                arguments(WRITE, new Response.Done(null, null, 9), Completion.done(9)),
                arguments(WRITE, new Response.Done("5", null, 9), Completion.done(9)),
                arguments(CAS, new Response.Done(null, null, 9), Completion.done(9)),
                arguments(APPEND, new Response.Done(null, null, 9), Completion.done(9)),
                arguments(DELETE, new Response.Done(null, null, 9), Completion.done(9)),
                arguments(INCREMENT, new Response.Done("7", null, 9), Completion.saw("7", 9)),
                arguments(CAS, new Response.Mismatch("3", 9), new Completion.Refused(9)),
                arguments(CAS, new Response.Mismatch(null, 9), new Completion.Refused(9)));
    }

    @ParameterizedTest
    @MethodSource("answers")
    void anAnswerIsWhatTheClientSaw(Request request, Response response, Completion completion) {
        assertThat(Session.completion(request, response)).isEqualTo(completion);
    }

    static Stream<Request> requests() {
        return Stream.of(READ, WRITE, CAS, APPEND, DELETE, INCREMENT);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aRefusalCertainlyHadNoEffect(Request request) {
        assertThat(Session.completion(request, new Response.Refused("no leader", null)))
                .isEqualTo(new Completion.Failed("no leader"));
        assertThat(Session.completion(request, new Response.Refused("not the leader", "n2")))
                .isEqualTo(new Completion.Failed("not the leader"));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void whatWasNeverSentFailedAndEveryOtherSilenceIsUnknown(Request request) {
        for (String code :
                List.of(
                        "DEADLINE_EXCEEDED",
                        "UNAVAILABLE",
                        "CANCELLED",
                        "INTERNAL",
                        "UNKNOWN",
                        "RESOURCE_EXHAUSTED",
                        "INVALID_ARGUMENT")) {
            assertThat(Session.completion(request, new Response.Broken(code, "", false)))
                    .isEqualTo(new Completion.Unknown(code));
            assertThat(
                            Session.completion(
                                    request, new Response.Broken(code, "io exception", false)))
                    .isEqualTo(new Completion.Unknown(code + ": io exception"));
            assertThat(Session.completion(request, new Response.Broken(code, "", true)))
                    .isEqualTo(new Completion.Failed(code));
        }
    }

    static Stream<Request> thatCompareNothing() {
        return Stream.of(READ, WRITE, APPEND, DELETE, INCREMENT);
    }

    @ParameterizedTest
    @MethodSource("thatCompareNothing")
    void anAnswerThatDoesNotFitTheQuestionIsUnknown(Request request) {
        assertThat(Session.completion(request, new Response.Mismatch("3", 9)))
                .isInstanceOf(Completion.Unknown.class);
    }

    @Test
    void anIncrementIsNotTakenForDoneWithoutItsSum() {
        assertThat(Session.completion(INCREMENT, new Response.Done(null, null, 9)))
                .isEqualTo(new Completion.Unknown("answered without the sum"));
    }

    @Test
    void aProcessIsASessionThatNumbersItsChanges() {
        Session session = new Session(13, true);
        List<Request> sent = new ArrayList<>();
        assertThat(session.identify(Operation.write("x", "1"))).contains(new OperationId("c13", 1));
        sent.add(session.request(Operation.write("x", "1")));
        assertThat(session.identify(Operation.read("x"))).isEmpty();
        sent.add(session.request(Operation.read("x")));
        assertThat(session.identify(Operation.cas("x", null, "2")))
                .contains(new OperationId("c13", 2));
        sent.add(session.request(Operation.cas("x", null, "2")));
        assertThat(sent)
                .containsExactly(
                        new Request.Write("c13", 1, "x", "1"),
                        new Request.Read("x"),
                        new Request.Cas("c13", 2, "x", null, "2"));
    }
}
