package dev.ordeal.descriptions.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlClientTest {
    /// 40003 and 08007 say that nobody knows whether the commit was completed.
    @ParameterizedTest
    @CsvSource({
        "40001, true",
        "40P01, true",
        "40000, true",
        "40002, true",
        "40003, false",
        "08007, false",
        "08006, false",
        "57P01, false",
        "HY000, false",
        ", false"
    })
    void onlyARollbackIsACertainOutcomeOfAFailedCommit(String state, boolean certain) {
        assertThat(Jdbc.isRolledBack(new SQLException("commit", state))).isEqualTo(certain);
    }
}
