package dev.ordeal.nemesis.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.Launch;
import org.junit.jupiter.api.Test;

final class JvmAssertionsTest {
    @Test
    void theOptionComesBeforeThoseOfTheUser() {
        assertThat(JvmAssertions.enable(Launch.of("/jdk/bin/java", "-da", "Main")).command())
                .containsExactly("/jdk/bin/java", "-ea", "-da", "Main");
    }

    @Test
    void aVariableThatDisablesAssertionsIsNotOverridden() {
        Launch launch = Launch.of("java", "Main").env("JAVA_TOOL_OPTIONS", "-Xmx1g -da");

        assertThat(JvmAssertions.enable(launch)).isEqualTo(launch);
    }

    @Test
    void otherProgramsGetNoOption() {
        Launch launch = Launch.of("./start-java");

        assertThat(JvmAssertions.enable(launch)).isEqualTo(launch);
    }
}
