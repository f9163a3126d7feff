package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.EpisodeLog.Reply;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/// A request `pay` that races with itself, without any read. One at a time, it takes effect once, and the race may do so twice.
final class RowsCheckTest {
    private final EpisodeLog log = new EpisodeLog();
    private final List<RowChange> changes = new ArrayList<>();
    private final List<String> tooLarge = new ArrayList<>();
    private final List<String> hidden = new ArrayList<>();
    private final Map<String, List<String>> partitions = new HashMap<>();
    private final Map<String, List<String>> accepted = new HashMap<>();
    private final List<String> ignored = new ArrayList<>();
    private List<String> compared = List.of();
    private List<String> logs = List.of();
    private int reads;
    private int failingRead = -1;
    private long nextId = RowsRead.FIRST_ID;
    private long balance = 1000;

    /// The first row of the current key.
    private long order;

    /// What happens before each read, by its number.
    private IntConsumer meanwhile = read -> {};

    private void insert(String table, Map<String, Object> values) {
        changes.add(new RowChange(table, Long.toString(nextId++), null, new HashMap<>(values)));
    }

    private void insertForOrder(String table) {
        insert(
                table,
                Map.of(
                        "order",
                        order,
                        "note",
                        "/orders/" + order,
                        "at",
                        "2027-01-15 08:00:" + (10 + reads)));
    }

    private void debit() {
        changes.add(
                new RowChange(
                        "bank", "1", Map.of("balance", balance), Map.of("balance", balance - 10)));
        balance -= 10;
    }

    private void readRows() {
        meanwhile.accept(reads);
        if (reads == failingRead) {
            failingRead = -1;
            log.send(RowsRead.OPERATION, null, () -> Reply.of(0));
            return;
        }
        Object value =
                new RowsRead(
                                reads,
                                List.copyOf(changes),
                                tooLarge,
                                reads++ == 0 ? List.of("orders") : List.of(),
                                hidden,
                                partitions,
                                1_800_000_010_000L + 1000L * (reads - 1))
                        .toValue();
        changes.clear();
        log.send(RowsRead.OPERATION, Map.of(RowsRead.LOGS, logs), () -> new Reply(200, value));
    }

    private void begin() {
        log.begin();
        order = nextId;
        insert("orders", Map.of("id", order, "name", log.key));
    }

    private void references(Runnable effect) {
        for (int requests = 0; requests <= 2; requests++) {
            begin();
            for (int i = 0; i < requests; i++) {
                log.send("pay", null, () -> Reply.of(200));
            }
            if (requests > 0) {
                effect.run();
            }
            log.end(Purpose.REFERENCE, false, this::readRows);
        }
    }

    /// @param effect of a payment
    /// @param again what the race does besides
    private PairResult race(Runnable effect, Runnable again) {
        log.begin();
        log.end(Purpose.WARM_UP, false, this::readRows);
        references(effect);
        begin();
        log.send(
                "pay",
                null,
                () -> {
                    log.send("pay", null, () -> Reply.of(200));
                    return Reply.of(200);
                });
        effect.run();
        again.run();
        log.end(Purpose.RACE, true, this::readRows);
        references(effect);
        SerialCheck check =
                new SerialCheck(
                        List.of(new Request("pay", 0, Request.Kind.CHANGE)),
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        false,
                        false,
                        ignored,
                        accepted,
                        new SerialCheck.Rows(compared));
        return new SerialHistory(check, log.history()).results().getFirst();
    }

    private void pay() {
        insertForOrder("payments");
    }

    @Test
    void idsAndTimesAreNoDamageAndTheTimesAreListed() {
        PairResult result = race(this::pay, () -> {});

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.noise()).containsExactly("the times in payments.at");
    }

    @Test
    void aSecondRowIsADuplicate() {
        Anomaly anomaly = race(this::pay, this::pay).anomalies().getFirst();

        assertThat(anomaly.sentence())
                .endsWith("the table payments has 2 new rows. One at a time, it has 1");
        assertThat(anomaly.acceptingLine()).endsWith(": rows/payments/added}");
    }

    @Test
    void anAcceptLineOfAPartitionHoldsForItsTable() {
        partitions.put("payments", List.of("payments_2026", "payments_2027"));
        accepted.put("pay + pay", List.of("rows/payments_2027/added"));

        assertThat(race(this::pay, this::pay).hasPassed()).isTrue();
    }

    @Test
    void anIgnoredPartitionDoesNotHideTheOthers() {
        partitions.put("payments", List.of("payments_2026", "payments_2027"));
        ignored.add("rows/payments_2026");

        assertThat(race(this::pay, this::pay).anomalies()).isNotEmpty();
    }

    @Test
    void aRowThatAllKeysShareIsComparedByItsChange() {
        assertThat(race(this::debit, this::debit).anomalies().getFirst().sentence())
                .endsWith(
                        "the change of bank.balance is \"-20 in row 1\". One at a time, it is \"-10 in row 1\"");
    }

    @Test
    void aRecountThatRepairsTheDamageOfARaceIsNoNoise() {
        boolean[] isOff = {false};
        Runnable recount =
                () -> {
                    long right = balance - 10 + (isOff[0] ? 10 : 0);
                    changes.add(
                            new RowChange(
                                    "bank",
                                    "1",
                                    Map.of("balance", balance),
                                    Map.of("balance", right)));
                    balance = right;
                    isOff[0] = false;
                };
        Runnable damage =
                () -> {
                    debit();
                    isOff[0] = true;
                };

        assertThat(race(recount, damage).anomalies())
                .map(Anomaly::field)
                .containsExactly("rows/bank/changed/balance");
    }

    @Test
    void aScheduleInASharedRowAccusesNobody() {
        PairResult result =
                race(
                        this::pay,
                        () ->
                                changes.add(
                                        new RowChange(
                                                "options",
                                                "3",
                                                Map.of("value", "[]"),
                                                Map.of(
                                                        "value",
                                                        "[ping at %s]"
                                                                .formatted(
                                                                        1_800_000_010 + reads)))));

        assertThat(result.anomalies()).isEmpty();
        assertThat(result.noise()).contains("rows/options", "the times in options.value");
    }

    @Test
    void aPairThatDiffersOnlyInALogNeitherPassesNorIsAccused() {
        logs = List.of("ledger");
        PairResult result = race(this::pay, () -> insertForOrder("ledger"));

        assertThat(result.anomalies()).isEmpty();
        assertThat(result.doubt())
                .contains(
                        "ledger, which looks like a log",
                        "/orders/{id of orders}",
                        "rows: {compare: [ledger]}");
    }

    @Test
    void oneLineMakesALogCount() {
        compared = List.of("audit_log");

        assertThat(race(this::pay, () -> insertForOrder("audit_log")).anomalies())
                .map(Anomaly::field)
                .containsExactly("rows/audit_log/added");
    }

    @Test
    void rowsThatComeByThemselvesAreLeftOutAndNamed() {
        meanwhile =
                read -> {
                    for (int i = 0; i < read % 5; i++) {
                        insert("pulse", Map.of("beat", nextId % 7));
                    }
                };
        PairResult result = race(this::pay, () -> {});

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.noise()).containsExactly("rows/pulse", "the times in payments.at");
    }

    @Test
    void aRowThatAJobAddsLaterBelongsToTheKeyThatItRefersTo() {
        List<Long> due = new ArrayList<>();
        meanwhile =
                read ->
                        due.removeIf(paid -> {
                            if (read == 5) {
                                insert("payments", Map.of("order", paid));
                            }
                            return read == 5;
                        });

        assertThat(race(this::pay, () -> due.add(order)).anomalies())
                .map(Anomaly::field)
                .containsExactly("rows/payments/added");
    }

    @Test
    void aLargeTableThatChangesKeepsAPairFromPassing() {
        tooLarge.add("accounts");

        assertThat(race(this::pay, () -> {}).doubt())
                .contains("accounts has changed", "ignore: [rows/accounts]");
    }

    @Test
    void aTableBehindAPolicyKeepsAPairFromPassing() {
        hidden.add("wallets");

        assertThat(race(this::pay, () -> {}).doubt())
                .contains("row-level security", "ignore: [rows/wallets]");
    }

    @Test
    void aNumberThatLooksLikeATimeIsCompared() {
        balance = 1L << 31;

        assertThat(race(this::debit, this::debit).anomalies())
                .map(Anomaly::field)
                .containsExactly("rows/bank/changed/balance");
    }

    @Test
    void aFailedReadSpoilsTheEpisodeThatGetsItsChangesToo() {
        failingRead = 4;
        PairResult result = race(this::pay, this::pay);

        assertThat(result.anomalies()).isEmpty();
        assertThat(result.doubt()).contains("the rows could not be read");
    }
}
