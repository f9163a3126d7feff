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
        assertThat(
                        Sql.ofPostgres(statement)
                                .request(List.of(), new DecoderMemory().newSession())
                                .name())
                .isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    select count(*) from a x, s."B" join c on x.i = c.i order by 1, n | READ [a, b, c] []
                    select 1 from (a join b on true) where i in (select i from c)     | READ [a, b, c] []
                    select replace(n, 'update a', '') from a for no key update        | READ [a] []
                    (select n::numeric(9) from a) union (select n from b)             | READ [a, b] []
                    with u as (update a set n = 1 returning n) select n from u        | WRITE [a, u] [a]
                    with n as (insert into a(i) select i from b) select 1             | WRITE [a, b] [a]
                    insert into a (i) values (1) on conflict (i) do update set n = 2  | WRITE [a] [a]
                    insert ignore a values (now()) on duplicate key update n = 2      | WRITE [a] [a]
                    update a set n = b.n, m = 1 from b                                | WRITE [a, b] [a]
                    update a join b on a.i = b.i set b.n = 1                          | WRITE [a, b] [a, b]
                    delete from a where i in (select i from b)                        | WRITE [a, b] [a]
                    merge into a using b on true when matched then delete             | WRITE [a, b] [a]
                    select * into b from a                                            | WRITE [a, b] [b]
                    select 1 from a; delete from b                                    | WRITE [a, b] [b]
                    select "api"."book"(7)                                            | WRITE [*] [*]
                    select json_save_account(7)                                       | WRITE [*] [*]
                    select api.round(7)                                               | WRITE [*] [*]
                    select pg_catalog.count(*), json_agg(a) from a                    | READ [a] []
                    select nextval('ids')                                             | WRITE [*] [*]
                    execute prepared_earlier                                          | WRITE [*] [*]
                    explain analyze delete from a                                     | WRITE [*] [*]
                    rollback to savepoint s                                           | NONE [] []
                    end                                                               | COMMIT [] []
                    """)
    void aStatementStatesWhatItMayReadAndWrite(String statement, String expected) {
        Access access =
                Sql.ofPostgres(statement)
                        .request(List.of(), new DecoderMemory().newSession())
                        .access();
        assertThat(access.effect() + " " + access.reads() + " " + access.writes())
                .isEqualTo(expected);
    }
}
