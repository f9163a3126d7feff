package dev.ordeal.search.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HeaderMaskTest {
    private static final int VOTE = 1;
    private static final int APPEND = 3;
    private static final long FAULT_NANOS = 1_000;

    /// Formats the first bytes of a message. A reply has the type after that of its request.
    private interface Layout {
        int[] bytesOf(int type, int from, int to, int term, int index);
    }

    private final List<Event> events = new ArrayList<>();

    /// Learns from an election of n1 and 40 appends, and from the same with n2 after a fault.
    private HeaderMask learn(Layout layout) {
        for (int term = 1; term <= 2; term++) {
            for (int step = 0; step <= 40; step++) {
                for (int follower = 1; follower <= 3; follower++) {
                    int type = step == 0 ? VOTE : APPEND;
                    int index = 40 * (term - 1) + step;
                    long nanos = (term - 1) * FAULT_NANOS + step;
                    if (follower != term) {
                        send(
                                nanos,
                                term,
                                follower,
                                layout.bytesOf(type, term, follower, term, index));
                        send(
                                nanos,
                                follower,
                                term,
                                layout.bytesOf(type + 1, follower, term, term, index));
                    }
                }
            }
        }
        return HeaderMask.learn(events, FAULT_NANOS);
    }

    private void send(long nanos, int from, int to, int[] header) {
        byte[] bytes = new byte[header.length];
        for (int i = 0; i < header.length; i++) {
            bytes[i] = (byte) header[i];
        }
        events.add(
                new Event(
                        nanos,
                        "n" + from,
                        "send " + Shapes.ofMessage(bytes, 40),
                        "",
                        "",
                        "",
                        "n" + to,
                        false,
                        null));
    }

    private List<String> listKinds(HeaderMask mask) {
        return events.stream().map(event -> mask.apply(event.kind())).distinct().toList();
    }

    @Test
    void theSenderAndTheReceiverAreLeftOut() {
        HeaderMask mask =
                learn((type, from, to, term, index) -> new int[] {0, type, from, 0, 0, 0, to, 0});

        assertThat(listKinds(mask))
                .containsExactly(
                        "send 01?000?0 <64",
                        "send 02?000?0 <64",
                        "send 03?000?0 <64",
                        "send 04?000?0 <64");
        assertThat(events).allMatch(event -> event.isNamed(mask.apply(event.kind())));
        assertThat(events.getFirst().isNamed("send 03?000?0 <64")).isFalse();
    }

    @Test
    void aTermAndAnIndexAreLeftOutWithItsNextByte() {
        HeaderMask mask =
                learn((type, from, to, term, index) -> new int[] {term, type, index, 0, 0, 7});

        assertThat(listKinds(mask))
                .containsExactly(
                        "send ?1??07 <64", "send ?2??07 <64", "send ?3??07 <64", "send ?4??07 <64");
    }

    @Test
    void aHeaderWithOnlyATypeKeepsIt() {
        assertThat(learn((type, from, to, term, index) -> new int[] {type, 0, 0, 0}))
                .isEqualTo(HeaderMask.NONE);
    }

    @Test
    void onlyBinaryMessagesAreMerged() {
        HeaderMask mask = new HeaderMask(List.of(1, 6));
        List<String> others = List.of("send add <32", "send bulk", "log 1200 <8", "write 0-1.wal");

        assertThat(others).allMatch(kind -> mask.apply(kind).equals(kind));
        assertThat(
                        mask.apply(
                                Map.of(
                                        Feature.Kind.EVENT.of("send 31 <4"),
                                        5L,
                                        Feature.Kind.EVENT.of("send 32 <4"),
                                        5L)))
                .containsOnlyKeys(Feature.Kind.EVENT.of("send 3? <4"));
    }

    @Test
    void aNameWithAStarAlsoStandsForItsWordsAlone() {
        Event line = new Event(0, "n1", "log steps down", "steps down");

        assertThat(List.of("log *", "log steps *", "log steps down *")).allMatch(line::isNamed);
        assertThat(List.of("log step *", "log steps down now *", "log st?ps down"))
                .noneMatch(line::isNamed);
    }
}
