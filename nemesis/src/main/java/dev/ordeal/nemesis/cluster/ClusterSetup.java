package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Launch;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// How the nodes of a cluster were started, and on what. Nothing in it is masked.
///
/// @param launches for each node its different launches, in their order; none for nodes that Ordeal does not start
/// @param versions of what only the cluster knows, such as `the kernel of db-1`
/// @param inherited the names of the variables that the nodes get from their surroundings
public record ClusterSetup(
        Map<NodeId, List<Launch>> launches, Map<String, String> versions, Set<String> inherited) {
    public static final ClusterSetup NONE = new ClusterSetup(Map.of(), Map.of(), Set.of());

    /// The number of hexadecimal digits of a SHA-256 that identify a program.
    public static final int FINGERPRINT_DIGITS = 16;

    /// Returns the words that stand for the unknown version of a file.
    public static String formatFingerprint(String sha256) {
        return "sha256 " + sha256.substring(0, FINGERPRINT_DIGITS);
    }
}
