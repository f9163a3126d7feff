package dev.ordeal.descriptions;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A system that Ordeal knows, in one version and mode. Its name, ports, modes and promises are data; an adapter adds how nodes are
/// started and asked.
public abstract class DescribedSystem implements TestedSystem, Cloneable {
    protected static final String USUAL = "usual";

    private final String name;
    private final String licence;
    private final int nodes;
    private final List<String> versions;
    private final Map<String, String> modes = new TreeMap<>();

    // The constructors of subclasses say what differs.
    protected List<Port> ports = List.of();
    protected Claims claims = Claims.linearizable("register");
    protected boolean readyIsAnAnswer;

    protected String version;
    protected String mode = USUAL;

    /// @param licence of the files that it has if it is [Downloaded][dev.ordeal.nemesis.system.Downloaded]
    /// @param versions empty: only the one of this machine's Debian packages
    protected DescribedSystem(String name, String licence, int nodes, List<String> versions) {
        this.name = name;
        this.licence = licence;
        this.nodes = nodes;
        this.versions = versions;
        this.version = versions.isEmpty() ? "debian" : versions.getFirst();
    }

    protected final void mode(String name, String description) {
        modes.put(name, description);
    }

    protected static List<Port> ports(int client, int peer) {
        return List.of(new Port(CLIENT, client), new Port(PEER, peer));
    }

    @Override
    public String name() {
        return name;
    }

    /// The files in the `pins.txt` beside the adapter.
    public Fetched download() {
        return Fetched.pinned(getClass(), name(), version, licence);
    }

    @Override
    public final boolean readyIsAnAnswer() {
        return readyIsAnAnswer;
    }

    @Override
    public int usualNodes() {
        return nodes;
    }

    @Override
    public List<Port> ports() {
        return ports;
    }

    @Override
    public List<String> versions() {
        return versions;
    }

    @Override
    public TestedSystem inVersion(String other) {
        return as(other, USUAL);
    }

    @Override
    public Map<String, String> modes() {
        return modes;
    }

    @Override
    public TestedSystem inMode(String other) {
        return as(version, other);
    }

    protected TestedSystem as(String otherVersion, String otherMode) {
        try {
            DescribedSystem other = (DescribedSystem) clone();
            other.version = otherVersion;
            other.mode = otherMode;
            return other;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Claims claims() {
        return claims;
    }
}
