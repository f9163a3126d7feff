package dev.ordeal.virtual.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    /* from app */ UPDATE ONLY "public"."Event" SET n = 1   | UPDATE Event
                    select extract(day from at), 'from x' from orders       | SELECT orders
                    select count(*) from (select 1 from seats) s            | SELECT seats
                    with due as (select id from a) delete from jobs         | DELETE jobs
                    select pg_advisory_lock(7)                              | SELECT pg_advisory_lock
                    do $$ begin null; update a set n = 1; end $$            | DO
                    savepoint s140_x1                                       | SAVEPOINT
                    """)
    void aStatementIsNamedByItsVerbAndTable(String statement, String name) {
        assertThat(Sql.ofPostgres(statement).request(List.of()).name()).isEqualTo(name);
    }
}
