package dev.ordeal.results.report.words;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.report.TinyRun;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransactionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    [['append',1,7],['r',1,null]] | ok   | [['append',1,7],['r',1,[7]]]  | append 7 to key 1; read key 1 → [7]
                    [['w','x',7],['r','y',null]]  | ok   | [['w','x',7],['r','y',null]]  | write 7 to key x; read key y → absent
                    [['w','x',7],['r','y',null]]  | info | [['w','x',7],['r','y',null]]  | write 7 to key x; read key y
                    [['r','y',null]]              | fail | null                          | read key y
                    [['send',1,7]]                | ok   | [['send',1,7]]                | txn [[send, 1, 7]]
                    """)
    void aTransactionIsShownOnceWithTheResultsThatAreKnown(
            String request, String type, String response, String expected, @TempDir Path folder) {
        String lines =
                """
                {'time':1,'process':0,'type':'invoke','f':'txn','value':%s}
                {'time':2,'process':0,'type':'%s','f':'txn','value':%s}
                """
                        .formatted(request, type, response)
                        .replace('\'', '"');
        assertThat(Descriptions.what(TinyRun.history(folder, lines).operation(0)))
                .isEqualTo(expected);
    }
}
