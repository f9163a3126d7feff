package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RerunCommandTest {
    private static final Map<String, String> GIVEN =
            Map.of(
                    "level", "read committed & more",
                    "db.password", "correct-horse-42",
                    "dbUrl", "postgres://app:battery-staple-7@db/app",
                    "use.token", "true");

    private final TestProperties properties = TestProperties.of(GIVEN, JavaTest.projectDirectory());
    private final RerunCommand command =
            new RerunCommand(Map.Entry.class, "holds", Map.of(), properties).with("ordeal.seed", 7);

    @Test
    void mavenGetsOptionsAndTakesSecretsFromVariables() {
        assertThat(command.formatForMaven())
                .isEqualTo(
                        "mvn test -Dtest='java.util.Map$Entry#holds' -Dordeal.seed=7 '-Dlevel=read committed & more' -Duse.token=true -Ddb.password=\"$DB_PASSWORD\" -DdbUrl=\"$DB_URL\"");
    }

    @Test
    void gradleGetsVariables() {
        assertThat(command.formatForGradle("./gradlew"))
                .isEqualTo(
                        "ORDEAL_SEED=7 ORDEAL_PROPERTIES='level=read+committed+%26+more&use.token=true&db.password&dbUrl' ./gradlew test --rerun --tests 'java.util.Map$Entry.holds'");
    }

    @Test
    void theVariableGivesTheSamePropertiesBack() {
        Map<String, String> environment =
                Map.of(
                        "DB_PASSWORD",
                        "correct-horse-42",
                        "DB_URL",
                        "postgres://app:battery-staple-7@db/app");

        assertThat(BuildProperties.decode(BuildProperties.encode(properties), environment))
                .isEqualTo(GIVEN);
    }

    @Test
    void aPathMovesWithItsProject() {
        TestProperties stored = TestProperties.of(Map.of("jar", "/old/app.jar"), Path.of("/old"));

        assertThat(stored.valuesIn(Path.of("/new"))).containsEntry("jar", "/new/app.jar");
    }
}
