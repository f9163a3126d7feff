package dev.ordeal.descriptions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class DebianPackagesTest {
    private static final String DEBIAN_12 =
            """
            libaio1:
              Installed: (none)
              Candidate: 0.3.113-4
              Version table:
                 0.3.113-4 500
            rsync:
              Installed: 3.2.7-1
              Candidate: 3.2.7-1
            """;

    private static final String DEBIAN_13 =
            """
            libaio1:
              Installed: (none)
              Candidate: (none)
              Version table:
            libaio1t64:
              Installed: (none)
              Candidate: 0.3.113-8+b1
              Version table:
                 0.3.113-8+b1 500
            rsync:
              Installed: (none)
              Candidate: 3.4.1+ds1-5
            """;

    @Test
    void aPackageHasTheNameOfTheRelease() {
        List<String> names = List.of("libaio1", "rsync");
        assertThat(DebianPackages.inRelease(names, DEBIAN_12)).isEqualTo(names);
        assertThat(DebianPackages.inRelease(names, DEBIAN_13))
                .containsExactly("libaio1t64", "rsync");
        assertThat(
                        DebianPackages.inRelease(
                                names, DEBIAN_13.substring(DEBIAN_13.indexOf("libaio1t64"))))
                .containsExactly("libaio1t64", "rsync");
    }

    /// apt-get then names what is missing.
    @Test
    void anUnknownPackageKeepsItsName() {
        assertThat(DebianPackages.inRelease(List.of("libaio1"), "")).containsExactly("libaio1");
    }

    @Test
    void packagesAreDescribedWithoutAskingApt() {
        assertThat(new DebianPackages(List.of("libaio1", "rsync")).contents())
                .isEqualTo("2 Debian packages");
    }
}
