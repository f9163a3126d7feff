package dev.ordeal.descriptions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class DebianPackagesTest {
    private static final String SIMULATION =
            """
            NOTE: This is only a simulation!
            The following NEW packages will be installed:
              libaio1t64 libnuma1 mariadb-server-core
            Inst libc6 [2.41-12] (2.41-12+deb13u1 Debian:13.2/stable [amd64])
            Inst libaio1t64 (0.3.113-8+b1 Debian:13.2/stable [amd64])
            Inst libnuma1 (2.0.19-1 Debian:13.2/stable [amd64]) []
            Inst mariadb-server-core (1:11.8.3-0+deb13u1 Debian:13.2/stable [amd64])
            Conf libaio1t64 (0.3.113-8+b1 Debian:13.2/stable [amd64])
            """;

    @Test
    void theDependenciesThatTheMachineLacksAreAddedButNoUpgrades() {
        assertThat(new DebianPackages(List.of("mariadb-server-core")).addDependencies(SIMULATION))
                .containsExactly("mariadb-server-core", "libaio1t64", "libnuma1");
    }

    @Test
    void aNamedPackageIsFetchedEvenIfItIsInstalled() {
        assertThat(
                        new DebianPackages(List.of("rsync"))
                                .addDependencies("rsync is already the newest version (3.2.7-1)."))
                .containsExactly("rsync");
    }

    @Test
    void packagesAreDescribedWithoutAskingApt() {
        assertThat(new DebianPackages(List.of("libaio1", "rsync")).contents())
                .isEqualTo("2 Debian packages with dependencies");
    }
}
