package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.system.Launch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reads the kernel of a host, and the fingerprints of the programs that its nodes start. It runs none of these programs.
final class HostVersions {
    private static final String FINGERPRINT = "sha256sum < \"$(command -v \"$1\")\"";

    private HostVersions() {}

    /// Returns what the host can tell. A failure is only logged, because the run does not depend on it.
    static Map<String, String> read(RemoteHost host, List<Launch> launches) {
        Map<String, String> versions = new TreeMap<>();
        try {
            versions.put("the kernel of " + host.name(), host.runScript("uname -rm").strip());
            for (String program :
                    launches.stream()
                            .map(launch -> launch.command().getFirst())
                            .distinct()
                            .toList()) {
                String printed = host.runScript(FINGERPRINT + " || true", program).strip();
                if (printed.matches("\\p{XDigit}{64}\\s.*")) {
                    versions.put(
                            program + " on " + host.name(),
                            ClusterSetup.formatFingerprint(printed));
                }
            }
        } catch (IOException e) {
            new ToolLog(HostVersions.class).warn("the versions of a host are unknown", e);
        }
        return versions;
    }
}
