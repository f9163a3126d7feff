package dev.ordeal.checker.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailedTestsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    FAILED test_pay.py::test_sum[k7] - assert 5 == 10 | test_pay.py::test_sum
                    test_pay.py::test_sum FAILED   [ 50%] | test_pay.py::test_sum
                    FAIL: test_sum (pay.Tests.test_sum) | test_sum (pay.Tests.test_sum)
                    '    --- FAIL: TestSum/k7 (0.00s)' | TestSum
                    test pay::sum ... FAILED | pay::sum
                    not ok 3 - sums up # time=3ms | sums up
                    ✖ sums up (1.52ms) | sums up
                    '  ● pay › sums up' | pay › sums up
                    rspec ./pay_spec.rb:7 # Pay sums up | Pay sums up
                    PayTest#test_sum [pay_test.rb:7]: | PayTest#test_sum
                    [ERROR] shop.PayTest.sum -- Time elapsed: 0.1 s <<< FAILURE! | shop.PayTest.sum
                    PayTest > sum() FAILED | PayTest > sum()
                    not ok 4 - later # TODO | ''
                    the balance is wrong | ''
                    """)
    void namesTheTestOfALine(String line, String test) {
        assertThat(String.join("", FailedTests.in(List.of("3 tests", line, line)).keySet()))
                .isEqualTo(test);
    }
}
