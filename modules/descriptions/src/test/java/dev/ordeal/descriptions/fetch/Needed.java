package dev.ordeal.descriptions.fetch;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.nemesis.system.Download;

/// For tests of programs that are downloaded. Without a network these tests are skipped, until somebody downloads the programs.
/// Continuous integration sets `ORDEAL_DOWNLOAD`, so that a missing program is a failure.
public final class Needed {
    private Needed() {}

    public static void require(Download download) {
        assumeTrue(
                download.present() || System.getenv("ORDEAL_DOWNLOAD") != null,
                "not downloaded: ./ordeal systems --download NAME gets it");
    }
}
