package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.descriptions.operations.Database;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChecksSectionTest {
    private static final String APPLICATION =
            """
            name: shop
            services:
              api: {start: [api], ports: {client: 80}}
              db: {start: [db], environment: {VARIABLES}}
            database: {service: db}
            operations:
              buy: {http: "POST /orders/{key}/{value}", values: {amount: 1..5}}
            checks:
              my check: CHECK
            """;

    @TempDir private Path directory;

    private Description read(String environment, String check) throws IOException {
        return Description.read(
                Files.writeString(
                        directory.resolve("ordeal.yaml"),
                        APPLICATION.replace("VARIABLES", environment).replace("CHECK", check)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    POSTGRES_PASSWORD: p                                 | POSTGRESQL | postgres | postgres | 5432
                    POSTGRES_USER: u, POSTGRES_PASSWORD: p               | POSTGRESQL | u        | u        | 5432
                    MYSQL_DATABASE: d, MYSQL_ROOT_PASSWORD: p            | MARIADB    | d        | root     | 3306
                    MARIADB_DATABASE: d, MYSQL_USER: u, MYSQL_PASSWORD: p | MARIADB    | d        | u        | 3306
                    """)
    void theLogInComesFromTheEnvironment(
            String environment, Database.Driver driver, String name, String user, int port)
            throws IOException {
        Description description = read(environment, "{no_rows: select 1}");
        assertThat(description.database)
                .isEqualTo(new DatabaseSection(new Database(driver, name, user, "p"), "db", port));
        assertThat(description.services.getLast().ports())
                .map(TestedSystem.Port::number)
                .containsExactly(port);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {no_rows: select id from unpaid}                           | true
                    {no_rows: select id from unpaid, wait: false}              | false
                    {no_rows: select seat from t group by 1 having count(*)>1} | false
                    """)
    void duplicatesAreNotWaitedFor(String check, boolean waits) throws IOException {
        OwnLoad load =
                YamlSource.of(read("POSTGRES_DB: d", check))
                        .ownLoad(OwnLoad.OPERATIONS)
                        .orElseThrow();
        assertThat(load.checks().declared()).map(DeclaredCheck::waits).containsExactly(waits);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {norows: select 1}                                          | exactly one of no_rows
                    {each: buy}                                                 | exactly one of sql, http and in
                    {each: by, http: "GET /{key}"}                              | no operation "by"
                    {each: buy, http: "GET /{order}"}                           | no placeholder {order}
                    {each: buy, http: GET /orders}                              | tells the rows apart
                    {each: buy, http: "POST /{value}"}                          | read_only: true
                    {each: buy, sql: "select count(*) from t where a = {value}"} | always returns a row
                    {no_rows: "select 1 from t where a = {value}"}              | no placeholder {value}
                    {unique: id, in: buy}                                       | write /id
                    {unique: /id, in: charges}                                  | "charges" is not one of
                    {total: {buy: "{price}"}, sql: select 1}                    | an amount must be a number
                    """)
    void aMistakeHasItsLine(String check, String message) {
        assertThat(
                        catchThrowableOfType(
                                        InvalidSystemException.class,
                                        () -> read("POSTGRES_DB: d", check))
                                .problems())
                .singleElement()
                .asString()
                .contains("ordeal.yaml:9: ", message);
    }
}
