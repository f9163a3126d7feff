package dev.ordeal.nemesis.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SshTargetTest {
    @Test
    void readsDestinationsWithAddressesAndDirectories() {
        assertThat(
                        SshTarget.parseAll(
                                "db-a, admin@db-b=10.1.2.3,ssh://db-c:2222=fd00::3:/srv/my tests,fd00::4,e:/srv"))
                .containsExactly(
                        new SshTarget("db-a", Optional.empty(), ""),
                        new SshTarget("admin@db-b", Optional.of("10.1.2.3"), ""),
                        new SshTarget("ssh://db-c:2222", Optional.of("fd00::3"), "/srv/my tests"),
                        new SshTarget("fd00::4", Optional.empty(), ""),
                        new SshTarget("e", Optional.empty(), "/srv"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a,,b", "a b", "a,a", "-v", "a=db-b", "a=10.1.2", "a=10.1.2.300"})
    void refusesWhatIsNoListOfHosts(String typed) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SshTarget.parseAll(typed))
                .withMessageContaining("host");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nb", "a\r\nb\r\n", "# staging\n\n  a  # the first\nb\n", "a,\nb"})
    void readsAHostInEachLine(String typed) {
        assertThat(SshTarget.parseAll(typed)).isEqualTo(SshTarget.parseAll("a,b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db-a:2222",
                "admin@10.1.2.3:22",
                "[fd00::4]:2222",
                "db-a:2222=10.1.2.3:/srv"
            })
    void saysHowToGiveAPort(String typed) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SshTarget.parseAll(typed))
                .withMessageContaining("to give a port, write ssh://" + typed);
    }
}
