package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.fault.Injection;

/// What a [NodeHost] can do that sees each message between its nodes.
public interface MessageControl {
    /// Whether this injection is one that it applies to single messages. The other methods take only those.
    boolean handles(Injection injection);

    void strike(Injection injection);

    /// The messages that are still late arrive now.
    void heal(Injection injection);

    /// An injection is effective once it has hit a message.
    ProbeResult probe(Injection injection, boolean expectEffect);
}
