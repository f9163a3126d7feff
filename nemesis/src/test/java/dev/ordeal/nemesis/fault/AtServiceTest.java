package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class AtServiceTest {
    private static final Services SHOP =
            new Services(
                    List.of(Service.of("api", 2, List.of()), Service.of("api_db", 1, List.of())));

    private static List<Fault> parse(String text) {
        return Faults.parse(text, fault -> !fault.aimsAtTheLeader(), SHOP);
    }

    private static Course aim(String text, long seed) {
        return parse(text)
                .getFirst()
                .aim(SHOP.nodes(), Optional.empty(), new SplittableRandom(seed))
                .orElseThrow();
    }

    @Test
    void aKindMeansTheVariantsForWhichTheServiceHasEnoughNodes() {
        assertThat(parse("kill:api"))
                .extracting(Fault::text)
                .containsExactly("kill one:api", "kill all:api");
        assertThatThrownBy(() -> parse("kill:minority:api"))
                .hasMessage("api has too few nodes for kill minority");
        assertThatThrownBy(() -> parse("pause:apy"))
                .hasMessage(
                        "\"apy\" is neither a service (api, api_db) nor a variant of pause (one, leader, follower)");
    }

    @Test
    void itHitsEachNodeOfTheServiceAndNoOther() {
        assertThat(
                        LongStream.range(0, 20)
                                .mapToObj(seed -> aim("pause:api", seed).nodes().toString()))
                .containsOnly("[api-1]", "[api-2]");
        assertThat(aim("network:reset:api_db", 1).touched()).hasToString("[api-db]");
    }

    @Test
    void aPartitionCutsANodeOffFromAllServices() {
        Injection.Cut cut =
                (Injection.Cut) aim("partition:one:api-2", 1).steps().getFirst().injection();
        assertThat(cut.links())
                .hasToString("[api-1→api-2, api-2→api-1, api-2→api-db, api-db→api-2]");
    }

    @Test
    void aPlanKeepsItByItsText() {
        assertThat(parse("kill:api,clock:api_db"))
                .allSatisfy(fault -> assertThat(Faults.named(fault.text())).isEqualTo(fault));
    }

    @Test
    void aNumberedNodeCanBeNamed() {
        Services three = Services.numbered(3, List.of());

        assertThat(Faults.parse("kill:one:n3", fault -> true, three))
                .extracting(Fault::text)
                .containsExactly("kill one:n3");
        assertThatThrownBy(() -> Faults.parse("kill:n4", fault -> true, three))
                .hasMessage("there is no node n4, only [n1, n2, n3]");
    }
}
