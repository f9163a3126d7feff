package dev.ordeal.systems;

import dev.ordeal.nemesis.virtual.ProcessLocal;
import java.security.SecureRandom;
import java.util.HexFormat;

/// The password of the built-in PostgreSQL, MariaDB and Redis. Every user of the machine can connect to their ports, and their
/// administrators can read and write files as the user who runs the test.
public final class RunPassword {
    private static final int BYTES = 16;

    private RunPassword() {}

    /// Loaded only outside of a simulation, whose runs must not depend on which of them came first.
    private static final class Drawn {
        static final String VALUE = draw();

        private static String draw() {
            byte[] bytes = new byte[BYTES];
            new SecureRandom().nextBytes(bytes);
            return HexFormat.of().formatHex(bytes);
        }
    }

    /// Returns the password, which is drawn at each start of Ordeal or of a test's JVM. It is empty in a simulation, whose network
    /// nobody else reaches, and whose servers ask for none.
    public static String get() {
        return ProcessLocal.isSimulated() ? "" : Drawn.VALUE;
    }
}
