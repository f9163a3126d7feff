package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BriefTextTest {
    @Test
    void aLongStatementKeepsItsTableAndItsCondition() {
        assertThat(
                        BriefText.ofSql(
                                "SELECT "
                                        + "\"seat\".\"n\", ".repeat(99)
                                        + "1 FROM \"seat\" WHERE \"seat\".\"id\" = 'a.b'::text FOR UPDATE",
                                80))
                .isEqualTo("SELECT … FROM seat WHERE id = 'a.b' FOR UPDATE");
        assertThat(
                        BriefText.ofSql(
                                "UPDATE seat SET note = '" + "x".repeat(500) + "' WHERE id = 7",
                                80))
                .startsWith("UPDATE seat SET note")
                .endsWith("… WHERE id = 7")
                .hasSizeLessThan(80);
    }
}
