package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class OutsideFaultTest {
    @Test
    void plansNameEachVariantAndTarget() {
        List<Fault> faults = Faults.parse("outside:429,outside:lost:pay.example,outside:charges");

        assertThat(faults)
                .extracting(Fault::text)
                .containsExactly(
                        "outside 429",
                        "outside lost:pay.example",
                        "outside lost:charges",
                        "outside late:charges",
                        "outside 429:charges",
                        "outside 503:charges");
        faults.forEach(fault -> assertThat(Faults.named(fault.text())).isEqualTo(fault));
    }
}
