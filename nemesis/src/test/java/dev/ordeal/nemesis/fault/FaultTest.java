package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.fault.Partition.Shape;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultTest {
    @Test
    void aCrashIsExplained() {
        assertThatThrownBy(() -> Faults.parse("partition,crash"))
                .hasMessageContaining("kill, or power");
    }

    @Test
    void aBareNameMeansAllItsVariants() {
        assertThat(Faults.parse("pause,kill"))
                .containsExactly(
                        new Pause(Target.ONE),
                        new Pause(Target.LEADER),
                        new Kill(Target.ONE),
                        new Kill(Target.LEADER),
                        new Kill(Target.MINORITY),
                        new Kill(Target.ALL));
        assertThat(Faults.parse("partition"))
                .containsExactly(
                        new Partition(Shape.ONE),
                        new Partition(Shape.LEADER),
                        new Partition(Shape.HALVES),
                        new Partition(Shape.MAJORITY_RING),
                        new Partition(Shape.ONE_WAY));
    }

    @Test
    void aVariantIsNamedBehindAColonAndCountsOnce() {
        assertThat(Faults.parse(" kill:leader, partition:majority-ring ,kill:leader"))
                .containsExactly(new Kill(Target.LEADER), new Partition(Shape.MAJORITY_RING));
    }

    @Test
    void everyFaultIsReadAsItIsWritten() {
        assertThat(Faults.all()).hasSize(74).doesNotHaveDuplicates();
        for (Fault fault : Faults.all()) {
            assertThat(Faults.parse(fault.text())).isEqualTo(List.of(fault));
        }
        assertThat(new Partition(Shape.ONE_WAY).text()).isEqualTo("partition one-way");
        assertThat(new Clock(ClockError.JUMP, Target.LEADER).text()).isEqualTo("clock leader-jump");
        assertThat(new ElectionStorm().text()).isEqualTo("election-storm all");
    }

    @Test
    void aMistypedFaultHasASuggestion() {
        assertThatThrownBy(() -> Faults.parse("partition,kil"))
                .hasMessageEndingWith(", or none. Did you mean \"kill\"?");
        assertThatThrownBy(() -> Faults.parse("partition:laeder"))
                .hasMessageEndingWith("Did you mean \"partition:leader\"?");
    }

    @Test
    void newerVariantsMustBeNamed() {
        assertThat(Faults.parse("partition,kill,pause,power,rolling-laggard"))
                .extracting(Fault::variant)
                .doesNotContain("follower", "bridge", "no-route", "takes-over");
    }

    @Test
    void lossesAndDelaysTakeASize() {
        List<Fault> sized =
                Faults.parse(
                        "network:lossy:5%,network:slow:2s,network:slow:1.5s,network:slow:7ms:n2");

        assertThat(sized)
                .extracting(Fault::text)
                .containsExactly(
                        "network lossy:5%",
                        "network slow:2000ms", "network slow:1500ms", "network slow:7ms:n2");
        assertThat(sized).allMatch(fault -> Faults.named(fault.text()).equals(fault));
    }

    @ParameterizedTest
    @CsvSource({
        "network:lossy:100%, a whole share from 1% to 99%",
        "network:lossy:0.5, a whole share from 1% to 99%",
        "network:lossy:20ms, a whole share from 1% to 99%",
        "network:slow:100, a delay from 1ms to 10s",
        "network:slow:1.5ms, in whole milliseconds",
        "network:reorder:5%, only the variants lossy"
    })
    void aWrongSizeIsExplained(String text, String advice) {
        assertThatThrownBy(() -> Faults.parse(text)).hasMessageContaining(advice);
    }

    @Test
    void aSilentPowerFailureMustBeNamed() {
        assertThat(Faults.parse("power")).hasSize(4).doesNotContain(Faults.named("power:silent"));
    }

    @Test
    void jumpsBackAndByMinutesMustBeNamedAndSoMustDamagedFiles() {
        assertThat(Faults.parse("clock,disk"))
                .extracting(Fault::variant)
                .hasSize(12)
                .noneMatch(variant -> variant.matches(".*(back|far|truncate).*"));
        assertThat(Faults.parse("clock:leader-far-back"))
                .containsExactly(new Clock(ClockError.FAR_BACK, Target.LEADER));
    }

    @Test
    void noneIsNoFault() {
        assertThat(Faults.parse("none")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fire",
                "kill:everybody",
                "pause:all",
                "kill:leader:now",
                "Kill",
                "none,kill"
            })
    void whatDoesNotExistIsNamedInOneLineNextToWhatDoes(String text) {
        assertThatThrownBy(() -> Faults.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(
                        "there is no fault \""
                                + text.replace(",kill", "")
                                + "\"; choose from partition (one, leader, halves, majority-ring, one-way, bridge, no-route, follower),"
                                + " kill (one, leader, minority, all, follower), pause (one, leader, follower),"
                                + " power (one, leader, minority, all, follower, silent),"
                                + " network (slow, lossy, duplicate, reorder, slow-link, flapping, throttled, reset, late),"
                                + " disk (slow, full, flip, fail),"
                                + " clock (fast, slow, jump, freeze, back, far-ahead, far-back, leader-fast, leader-slow, leader-jump, leader-freeze, leader-back, leader-far-ahead, leader-far-back),"
                                + " membership (remove-one, remove-leader, transfer, several, demote),"
                                + " election-storm (all), gc-pause (one, leader), rolling-laggard (leader, caught-up, takes-over), replacement (one), stop (one, leader, all, rolling), tcp (split, small-buffers, break, forget), file (flip, truncate), wipe (one, leader, follower), or none");
    }

    @ParameterizedTest
    @CsvSource(
            value = {"''", "kill;", "kill;;pause"},
            delimiter = '|')
    void anEmptyPlaceInTheListIsSaid(String text) {
        String list = text.replace(';', ',');
        assertThatThrownBy(() -> Faults.parse(list))
                .hasMessageStartingWith(
                        "a fault is missing in \"" + list + "\"; choose from partition (");
    }

    @Test
    void aKindIsAimedAtNoLeaderWhereNodesDoNotSayWhoLeads() {
        assertThat(Faults.parse("kill,pause:leader", new SystemWithoutLeaders()))
                .extracting(Fault::text)
                .containsExactly("kill one", "kill minority", "kill all", "pause leader");
    }

    private static final class SystemWithoutLeaders implements TestedSystem {
        @Override
        public String name() {
            return "plain";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 1));
        }

        @Override
        public Launch launch(Placement placement) {
            return Launch.of("none");
        }

        @Override
        public Client open(Placement placement, long process) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Claims claims() {
            return Claims.linearizable("register");
        }
    }
}
