package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Follows the advice in the errors of a description, and tests that the description is then accepted.
final class AdviceTest {
    private static final String STORE =
            """
            ports: {client: 8000}
            start: [app]
            claims: {register: linearizable}
            client: [python3, client.py]
            """;

    @TempDir private Path directory;

    private TestedSystem read(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("ordeal.yaml"), STORE + line);
        return Systems.named(file.toString()).orElseThrow();
    }

    private String findProblem(String line) {
        InvalidSystemException thrown =
                catchThrowableOfType(InvalidSystemException.class, () -> read(line));
        assertThat(thrown).as(line).isNotNull();
        return thrown.problems().getFirst();
    }

    private String findAdvice(String line) {
        String[] parts = findProblem(line).split(": write +", 2);
        assertThat(parts).hasSize(2);
        return parts[1];
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    %s                             | bootstrap: [-x]
                    %s                             | join: "POST /join"
                    join: {%s}                     | command: sh join.sh
                    join: {%s}                     | steps: POST /join
                    join: {steps: [{%s}]}          | command: sh join.sh
                    join: {http: POST /join, %s}   | headers: [a]
                    %s                             | lacks: cas
                    log: {%s}                      | failures: panic
                    log: {%s}                      | allowed: panic
                    log: {%s}                      | expected: panic
                    """)
    void theExampleForAKeyOfTheWrongTypeIsAccepted(String context, String wrong)
            throws IOException {
        String advice = findAdvice(context.replace("%s", wrong));

        assertThat(advice).startsWith(wrong.split(" ", 2)[0]).doesNotContain("my-script");
        assertThat(read(context.replace("%s", advice))).isNotNull();
    }

    @Test
    void theLinesThatVerdictsNameBecomeClaims() throws IOException {
        assertThat(findProblem("lock_expiry: 2")).contains("a lease such as 2s");

        Claims claims = read("may_lose_commits: true\nlock_expiry: 2s").claims();

        assertThat(claims.mayLoseCommits()).isTrue();
        assertThat(claims.lockExpiry()).isEqualTo(LockExpiry.lease(Duration.ofSeconds(2)));
    }

    @ParameterizedTest
    @CsvSource({
        "leader, /leader",
        "raft.leader, /raft/leader",
        ".raft.leader, /raft/leader",
        "raft/leader, /raft/leader",
        "$.groups[0].leader, /groups/0/leader"
    })
    void aPathInAnotherNotationGetsItsPointer(String typed, String pointer) {
        assertThat(
                        findAdvice(
                                "leader: {url: \"http://{ip}:{client}/\", result: \"%s\"}"
                                        .formatted(typed)))
                .isEqualTo(pointer);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -a -b                    | -a,-b
                    -id {id}                 | -id,n1
                    init --force             | init,--force
                    -a {peers:{id} x}        | -a,n1 x
                    --name=a b               | --name=a b
                    two words                | two words
                    """)
    void aCommandLineInArgsIsSplitIntoArguments(String typed, String arguments) throws IOException {
        Placement place = Placements.placeSingleNode(8000, directory);

        List<String> command =
                read("bootstrap: {args: '%s'}".formatted(typed)).launch(place).command();

        assertThat(command.subList(1, command.size())).containsExactly(arguments.split(",", -1));
    }

    @Test
    void quotesInArgsNeedAList() throws IOException {
        assertThat(findProblem("bootstrap: {args: '-name \"a b\"'}"))
                .endsWith("args: [-name, \"a b\"]");
        assertThat(read("bootstrap: {args: [-name, \"a b\"]}")).isNotNull();
    }

    @Test
    void aMisspeltGroupIsRefusedButAGroupOfAnotherNameIsNot() throws IOException {
        String invariant = "invariants: {raft: {applied: '(?<index>\\d+) (?<key>.*)=(?<%s>.*)'}}";

        assertThat(findAdvice(invariant.replace("%s", "vaule"))).startsWith("(?<value>");
        assertThat(read(invariant.replace("%s", "value"))).isNotNull();
        assertThat(read(invariant.replace("%s", "time"))).isNotNull();
    }
}
