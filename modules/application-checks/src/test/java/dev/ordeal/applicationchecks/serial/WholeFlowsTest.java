package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.EpisodeLog.Reply;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Two users buy the last item of a shop that checks its stock only at the checkout. A sequence such as `a1 b1 a2` names the user and the
/// step of each request.
final class WholeFlowsTest {
    private static final List<String> REFERENCES =
            List.of(
                    "a1 b1",
                    "a1 b1 a2",
                    "a1 b1 b2",
                    "a1 b1 a2 b2",
                    "a1 b1 b2 a2",
                    "a1 a2 b1 b2",
                    "b1 b2 a1 a2");

    private final EpisodeLog log = new EpisodeLog();
    private final Set<Long> carts = new HashSet<>();
    private long stock = 1;
    private long sold;

    private void send(String request, Runnable meanwhile) {
        long user = request.startsWith("a") ? 1 : 2;
        long step = Long.parseLong(request.substring(1));
        log.send(
                "buy",
                Map.of(
                        SerialCheck.ONLY_STEP,
                        step,
                        SerialCheck.FLOW,
                        user,
                        SerialCheck.AS_USER,
                        user),
                () -> {
                    meanwhile.run();
                    return step == 1 ? checkOut(user) : pay(user);
                });
    }

    private Reply checkOut(long user) {
        return Reply.of(sold < stock && carts.add(user) ? 200 : 409);
    }

    private Reply pay(long user) {
        if (!carts.contains(user)) {
            return Reply.of(404);
        }
        sold++;
        return Reply.of(200);
    }

    private void begin(String sequence) {
        log.begin();
        carts.clear();
        sold = 0;
        List.of(sequence.split(" ", -1)).forEach(request -> send(request, () -> {}));
    }

    private void read() {
        log.send("item", null, () -> new Reply(200, Map.of("sold", sold)));
    }

    private PairResult race(Map<String, List<String>> accepted) {
        for (int round = 0; round < SerialCheck.CONFIRMING_REFERENCES; round++) {
            for (String sequence : REFERENCES) {
                begin(sequence);
                log.end(Purpose.REFERENCE, false, this::read);
            }
            begin("a1 b1");
            send("a2", () -> send("b2", () -> {}));
            log.end(Purpose.RACE, true, this::read);
            begin("a1 b1 a2 b2");
            log.end(Purpose.CONTROL, true, this::read);
        }
        List<Request> steps =
                List.of(
                        new Request("buy", 1, Request.Kind.CHANGE),
                        new Request("buy", 2, Request.Kind.CHANGE));
        SerialCheck check =
                new SerialCheck(
                        steps,
                        List.of(),
                        List.of("item"),
                        List.of(),
                        true,
                        true,
                        false,
                        List.of(),
                        accepted,
                        null);
        return new SerialHistory(check, log.history()).results().getFirst();
    }

    @Test
    void twoPaymentsForTheLastItemAreAnAnomaly() {
        PairResult result = race(Map.of());

        assertThat(result.matched()).isEmpty();
        assertThat(result.anomalies())
                .allMatch(Anomaly::isConfirmed)
                .map(Anomaly::acceptingLine)
                .containsExactly("accept: {buy#2 + buy#2 (two users): [answers, item/sold]}");
    }

    @Test
    void anAcceptedAnomalyIsListedAsHidden() {
        PairResult result =
                race(Map.of("buy#2 + buy#2 (two users)", List.of("answers", "item/sold")));

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.accepted())
                .map(Anomaly::sentence)
                .singleElement()
                .asString()
                .contains("both accepted", "Only buy#1 checks that limit");
    }

    @Test
    void anAnomalyAtAnotherHoldDoesNotHideIt() {
        begin("a1 b1");
        send("a2", () -> send("b2", () -> {}));
        sold = 1;
        log.end(Purpose.RACE, true, this::read);

        assertThat(race(Map.of()).anomalies())
                .map(Anomaly::kind)
                .containsExactly(Anomaly.Kind.LOST_UPDATE, Anomaly.Kind.BOTH_ACCEPTED);
    }

    @Test
    void aLimitThatDoesNotStopTheOtherUserAccusesNobody() {
        stock = 2;

        assertThat(race(Map.of()).hasPassed()).isTrue();
    }
}
