package dev.ordeal.nemesis.cluster.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LifeLogTest {
    private static final String ASSERTION = "store: log.c:212: append: Assertion `n > 0' failed.";

    @Test
    void theBeginningOfACrashReportIsForgottenOnlyWhenTheProgramHasOutlivedIt() {
        LifeLog life = new LifeLog();
        life.add("listening", 0);
        life.add(ASSERTION, 0);
        IntStream.range(0, 2000).forEach(i -> life.add("client " + i, 0));

        life.forgetFirst(1000, 0);
        assertThat(life.lines()).startsWith(ASSERTION).hasSize(1502);

        life.forgetFirst(1000, Duration.ofMinutes(1).toNanos());
        assertThat(life.lines()).doesNotContain(ASSERTION).hasSize(502);
    }
}
