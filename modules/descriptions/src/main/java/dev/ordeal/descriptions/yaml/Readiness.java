package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// The condition under which a node is ready.
interface Readiness {
    /// Asks once.
    ///
    /// @param node as seen from this machine
    /// @throws IOException with the reason why it is not ready
    boolean holds(Placement node, Duration timeout) throws IOException;

    /// For a node without ports.
    record Started() implements Readiness {
        @Override
        public boolean holds(Placement node, Duration timeout) {
            return true;
        }
    }

    record Accepts(String port) implements Readiness {
        private static final int PROXY_MILLIS = 100;

        @Override
        public boolean holds(Placement node, Duration timeout) throws IOException {
            return node.container() ? staysOpen(node.address(port)) : node.accepts(port, timeout);
        }

        /// Docker's proxy accepts each connection, and closes it if nothing listens in the container.
        private static boolean staysOpen(Address address) throws IOException {
            try (Socket socket = new Socket(address.host(), address.port())) {
                socket.setSoTimeout(PROXY_MILLIS);
                return socket.getInputStream().read() >= 0;
            } catch (SocketTimeoutException e) {
                return true;
            }
        }
    }

    record Answers(Question question) implements Readiness {
        /// The caller asks again at once, and to start a program takes far more than a request.
        private static final long COMMAND_PAUSE_NANOS = 100_000_000;

        @Override
        public boolean holds(Placement node, Duration timeout) throws IOException {
            if (question.ask(node, question.patience(timeout)).isEmpty()) {
                if (!question.isUrl()) {
                    LockSupport.parkNanos(COMMAND_PAUSE_NANOS);
                }
                throw new IOException("its condition \"ready\" does not hold");
            }
            return true;
        }
    }
}
