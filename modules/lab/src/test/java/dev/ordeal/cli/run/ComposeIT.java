package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The example shop from its compose file, in virtual time. An engine builds the images.
@Tag("docker")
@Timeout(900)
final class ComposeIT {
    private static final Path SHOP = Path.of(System.getProperty("ordeal.home"), "examples/shop");

    /// `.ci/base-image` makes it where no registry answers.
    private static final String LOCAL_BASE = "ordeal-base:bookworm";

    private static final String RUN =
            "run operations --cluster virtual --time 4s --rate 40 --keys 2 --system ordeal.yaml ";

    @TempDir private static Path folder;

    /// JUnit would warn of each link in an image.
    @AfterAll
    static void deleteCache() throws IOException {
        Folders.delete(folder.resolve("cache"));
    }

    private static Path copyOfShop(String name) throws IOException {
        command(folder, "cp", "-r", SHOP.toString(), name);
        Path directory = folder.resolve(name).resolve("compose");
        Files.writeString(directory.resolve(".env"), "BASE_IMAGE=" + base());
        return directory;
    }

    private static String base() throws IOException {
        return command(folder, "docker", "images", "-q", LOCAL_BASE).isEmpty()
                ? "debian:bookworm-slim"
                : LOCAL_BASE;
    }

    private static String command(Path directory, String... words) throws IOException {
        return Commands.run(List.of(words), directory);
    }

    private static String ordeal(Path directory, Map<String, String> more, String line)
            throws Exception {
        Map<String, String> variables = new HashMap<>(more);
        variables.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return NewJvm.ordeal(directory, variables, List.of(line.split(" ")));
    }

    private static void replace(Path file, String text, String other) throws IOException {
        Files.writeString(file, Files.readString(file).replace(text, other));
    }

    @Test
    void aViolationRepeatsElsewhereFromSavedImages() throws Exception {
        Path first = copyOfShop("first");
        assertThat(ordeal(first, Map.of(), RUN + "--faults pause:api,kill:worker --seeds 1..20"))
                .contains("violated: sales")
                .endsWith("exit code 1");
        Path second = copyOfShop("in another place");
        command(
                second,
                "docker",
                "build",
                "-f",
                "Dockerfile",
                "--build-arg",
                "BASE_IMAGE=" + base(),
                "--target",
                "redis",
                "-t",
                "shop-redis",
                "..");
        command(
                second,
                "docker",
                "build",
                "-f",
                "Dockerfile",
                "--build-arg",
                "BASE_IMAGE=" + base(),
                "--target",
                "shop",
                "-t",
                "shop",
                "..");
        command(second, "docker", "save", "-o", "images.tar", "shop", "shop-redis");
        replace(second.resolve("ordeal.yaml"), "nodes:", "images: [images.tar], nodes:");
        Map<String, String> withoutEngine =
                Map.of(
                        "DOCKER_HOST",
                        "unix://" + folder.resolve("no-engine"),
                        "HOME",
                        folder.toString());

        assertThat(ordeal(second, withoutEngine, "replay ../../first/compose/results/latest"))
                .contains("unpacking images.tar", "the replay is the same")
                .endsWith("exit code 1");
        assertThat(
                        ordeal(
                                second,
                                withoutEngine,
                                "replay results/latest --at 2s --exec redis -- stat -c %U /data/appendonlydir"))
                .endsWith("redis\nexit code 0");
    }

    @Test
    void aKeptFindingIsRetestedInAnotherCheckoutWithRebuiltImages() throws Exception {
        Path first = copyOfShop("kept");
        assertThat(ordeal(first, Map.of(), RUN + "--faults pause:api,kill:worker --seeds 1..20"))
                .endsWith("exit code 1");
        Path clone = copyOfShop("clone");
        assertThat(ordeal(first, Map.of(), "keep results/latest sales.json"))
                .endsWith("exit code 0");
        Files.copy(first.resolve("sales.json"), clone.resolve("sales.json"));
        Folders.delete(folder.resolve("kept"));
        replace(clone.resolve("start-redis.sh"), "chown", "sleep 0.3; chown");

        assertThat(ordeal(clone, Map.of(), "retest sales.json"))
                .contains("still there")
                .endsWith("exit code 1");
        assertThat(ordeal(clone, Map.of("FIXES", "fence,dedupe"), "retest sales.json --tries 6"))
                .contains("not found again in 6 tries")
                .endsWith("exit code 0");
    }

    @Test
    void aSearchIsNotResumedWithAnotherImage() throws Exception {
        Path directory = copyOfShop("resumed");
        String explore = "explore operations --system ordeal.yaml --seed 1 --tries 1";
        assertThat(ordeal(directory, Map.of(), explore)).contains("--resume");
        replace(directory.resolve("start-redis.sh"), "chown", "sleep 0.3; chown");

        assertThat(ordeal(directory, Map.of(), explore + " --resume"))
                .contains("the image of redis has changed");
    }

    @Test
    void theFixedShopIsValidAfterAJobAndPowerFailures() throws Exception {
        Path directory = copyOfShop("fixed");
        replace(
                directory.resolve("start-redis.sh"),
                "chown",
                "[ -d /data/appendonlydir ] || echo unsynced >/data/settings; grep -q unsynced /data/settings; chown");
        Path compose = directory.resolve("docker-compose.yml");
        replace(
                compose,
                "redis: {condition: service_healthy}",
                "seed: {condition: service_completed_successfully}");
        Files.writeString(
                compose,
                "  seed: {image: shop-redis, entrypoint: [sh, -c, 'touch /etc/x; sync /etc/x; redis-cli -h db incr seeded'], links: ['redis:db']}\n",
                StandardOpenOption.APPEND);

        assertThat(
                        ordeal(
                                directory,
                                Map.of("FIXES", "fence,dedupe"),
                                RUN + "--faults power:redis,kill:api --seed 1"))
                .as("seed syncs a file outside its volumes, but no fault hits its disk")
                .doesNotContain("outside of any volume")
                .endsWith("exit code 0");
        assertThat(Files.readAllLines(directory.resolve("results/latest/nodes/seed.log")))
                .contains("1")
                .doesNotContain("2");
    }
}
