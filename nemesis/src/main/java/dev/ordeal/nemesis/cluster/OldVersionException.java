package dev.ordeal.nemesis.cluster;

/// The version from which a run is to upgrade cannot be found or built. No node has been started.
public final class OldVersionException extends ClusterException {
    private static final String PREFIX = "the old version is not available: ";

    public OldVersionException(String why) {
        super(PREFIX + why);
    }

    public OldVersionException(Exception cause) {
        super(PREFIX + cause.getMessage(), cause);
    }
}
