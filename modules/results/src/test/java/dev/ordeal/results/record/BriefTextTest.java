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
                .endsWith("…' WHERE id = 7")
                .hasSizeLessThan(80);
    }

    @Test
    void aStatementAfterWithKeepsItsVerbAndItsQualifiers() {
        assertThat(
                        BriefText.ofSql(
                                "WITH next AS (SELECT id FROM job WHERE state = 'new' ORDER BY created LIMIT 1 FOR UPDATE SKIP LOCKED)"
                                        + " UPDATE job j SET state = 'active' FROM next WHERE j.id = next.id",
                                100))
                .isEqualTo(
                        "WITH next AS (SELECT id FROM job WHERE …) UPDATE job j SET state = 'active' FROM next WHERE j.id = next.id");
    }

    @Test
    void aShortenedStatementIsWellFormed() {
        String statement =
                "SELECT (SELECT max(s.n) FROM seat s WHERE s.event = e.id) AS last_seat, e.name FROM event e JOIN hall h ON h.id = e.hall"
                        + " WHERE e.note <> 'sold (from the box office' AND (e.state IN ('open', 'nearly full') OR h.size > 1000)";

        for (int max = 40; max < statement.length(); max++) {
            String brief = BriefText.ofSql(statement, max);
            String bare = brief.replaceAll("'[^']*'", "");

            assertThat(brief).startsWith("SELECT … FROM event e JOIN hall h ON h.id =");
            assertThat(bare).as(brief).doesNotContain("'");
            assertThat(bare.replace("(", "")).as(brief).hasSameSizeAs(bare.replace(")", ""));
        }
    }
}
