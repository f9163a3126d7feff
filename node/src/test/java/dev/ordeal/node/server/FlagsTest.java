package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ordeal.node.raft.Settings;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

class FlagsTest {
    @Test
    void s1_1_theTimingsAreThoseOfThePaperUnlessFlagsSayOtherwise() {
        CommandSpec flags = new CommandLine(new Main()).getCommandSpec();
        String election = flags.findOption("--election").defaultValue();
        String heartbeat = flags.findOption("--heartbeat").defaultValue();
        Settings settings =
                Flags.settings(
                        Flags.duration("--heartbeat", heartbeat),
                        Flags.range("--election", election),
                        1_000,
                        null);
        assertThat(settings.tickNanos()).isEqualTo(Duration.ofMillis(10).toNanos());
        assertThat(settings.heartbeatTicks()).as("50 ms").isEqualTo(5);
        assertThat(settings.electionTicksMin()).as("150 ms").isEqualTo(15);
        assertThat(settings.electionTicksMax()).as("300 ms").isEqualTo(30);
        assertThat(settings.leases()).isFalse();
    }

    @Test
    void aTimeMayHaveAFractionAndSeveralUnits() {
        assertThat(Flags.duration("--session-timeout", "1m30s")).isEqualTo(Duration.ofSeconds(90));
        assertThat(Flags.duration("--heartbeat", "50ms")).isEqualTo(Duration.ofMillis(50));
        assertThat(Flags.range("--election", "0.5s..2.5s"))
                .isEqualTo(new Flags.Range(Duration.ofMillis(500), Duration.ofMillis(2_500)));
        for (String wrong : List.of("", "5", "0s", "0.1ms", "1s2m", "-1s", "9999999999999s")) {
            assertThatCode(() -> Flags.duration("--heartbeat", wrong))
                    .hasMessageStartingWith("--heartbeat takes a time such as");
        }
    }

    /// picocli formats descriptions, and prints a warning before the help text if it cannot.
    @Test
    void descriptionsAreFormats() {
        for (OptionSpec flag : new CommandLine(new Main()).getCommandSpec().options()) {
            Option written = ((Field) flag.userObject()).getAnnotation(Option.class);
            for (String line : written.description()) {
                assertThatCode(() -> String.format(line)).as(line).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aLeaseIsShorterThanTheShortestElectionTimeoutByTwoTicksAndTheDrift() {
        Settings settings =
                Flags.settings(
                        Duration.ofMillis(50),
                        Flags.range("--election", "150ms..300ms"),
                        1_000,
                        0.25);
        assertThat(settings.leaseNanos()).isEqualTo(Duration.ofMillis(104).toNanos());
    }
}
