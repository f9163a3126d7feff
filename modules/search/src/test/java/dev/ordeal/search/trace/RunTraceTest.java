package dev.ordeal.search.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.protocol.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunTraceTest {
    private final Calls calls = new Calls();

    @ParameterizedTest
    @CsvSource({
        "begin|select 1 from a|update a|insert b|commit|LPUSH q 1, READ READ FIRST_IN_TRANSACTION LATER_IN_TRANSACTION COMMIT WRITE",
        "update a|begin|savepoint s|update b|rollback to s|update c|end, WRITE READ READ FIRST_IN_TRANSACTION READ LATER_IN_TRANSACTION COMMIT",
        "begin; update a|SET a 1|update b; commit, FIRST_IN_TRANSACTION WRITE WRITE",
        "begin|select 1 from a|commit, READ READ READ",
        "MULTI|INCR a|EXEC|INCR a, READ FIRST_IN_TRANSACTION COMMIT WRITE",
        "begin|update a|update b, READ WRITE WRITE"
    })
    void aCallHasARoleInItsTransaction(String sent, String roles) {
        assertThat(calls.send(sent.split("[|]")).trace().steps())
                .map(step -> step.role().name())
                .containsExactly(roles.split(" "));
    }

    @Test
    void handshakesAndDeliveriesAreNoStepsButCountForTriggers() {
        calls.undecoded("api", "db", "send to :5432 <64", Access.NONE)
                .undecoded("db", "api", "send from :5432 <64", null)
                .send("update a", "TLS", "TLS");

        assertThat(calls.trace().steps())
                .map(step -> step.event() + " " + step.nth())
                .containsExactly("call UPDATE a 1", "send to :5432 <64 2", "send to :5432 <64 3");
    }

    @Test
    void aFileThatIsDeletedAndNeverSyncedIsTemporary() {
        calls.local(
                "db",
                "write sort",
                "unlink sort",
                "write journal",
                "fsync journal",
                "unlink journal",
                "write flows",
                "write tmp?");

        assertThat(calls.trace().steps())
                .map(Step::role)
                .containsExactly(
                        Role.INCIDENTAL,
                        Role.INCIDENTAL,
                        Role.FILE,
                        Role.SYNC,
                        Role.FILE,
                        Role.FILE,
                        Role.INCIDENTAL);
    }
}
