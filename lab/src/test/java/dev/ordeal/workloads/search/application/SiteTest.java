package dev.ordeal.workloads.search.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import dev.ordeal.virtual.world.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SiteTest {
    private static final Services SERVICES =
            new Services(
                    List.of(
                            Service.of("api", 1, List.of(new Port("client", 8000))),
                            Service.of("broker", 1, List.of())));

    private static Event fromApi(String kind, String decoded) {
        return new Event(1, "api", kind, "", decoded, "send to :5672 <64", "broker", true);
    }

    private static List<String> sites(Event... events) {
        return Site.allOf(List.of(events), SERVICES, nanos -> nanos < 2).keySet().stream()
                .map(Site::event)
                .toList();
    }

    @Test
    void messagesWithoutANameAreOneSiteWhateverTheirFirstBytes() {
        assertThat(sites(fromApi("send .330.4.. <64", ""), fromApi("send .330...a <64", "")))
                .containsExactly("send to :5672 <64");
    }

    @Test
    void deliveriesAreNoSiteEvenIfTheBrokerNeverReplies() {
        Event delivery =
                new Event(
                        1,
                        "broker",
                        "send 1001000. <128",
                        "",
                        "",
                        "send from :5672 <128",
                        "api",
                        false);
        assertThat(sites(delivery, fromApi("send 1001000d <64", "call basic.ack orders")))
                .containsExactly("call basic.ack orders");
    }

    @Test
    void onlyCallsThatAreKnownToReadComeLast() {
        assertThat(
                        List.of(
                                "call find posts",
                                "reply SELECT orders",
                                "call update posts",
                                "send to :5432 <64"))
                .filteredOn(event -> new Site("api", event).onlyReads())
                .containsExactly("call find posts", "reply SELECT orders");
    }
}
