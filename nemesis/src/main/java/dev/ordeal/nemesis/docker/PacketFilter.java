package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// The rules of iptables in a container, from one start of it to its end.
final class PacketFilter {
    private final DockerClient docker;
    private final String container;
    private String inForce = "";
    private @Nullable ContainerShell shell;

    PacketFilter(DockerClient docker, String container) {
        this.docker = docker;
        this.container = container;
    }

    /// Drops the packets from exactly these addresses, and to those. The container must run.
    ///
    /// @return why that failed; empty if it did not
    synchronized String drop(SortedSet<String> sources, SortedSet<String> destinations) {
        StringBuilder rules = new StringBuilder();
        sources.forEach(ip -> rules.append("-A ORDEAL-IN -s " + ip + " -j DROP\n"));
        destinations.forEach(ip -> rules.append("-A ORDEAL-OUT -d " + ip + " -j DROP\n"));
        if (inForce.contentEquals(rules)) {
            return "";
        }
        // All rules change at once. Separate chains leave the rules alone that the node itself
        // adds.
        String script =
                """
                iptables-restore -w --noflush <<'END' || exit 1
                *filter
                :ORDEAL-IN - [0:0]
                :ORDEAL-OUT - [0:0]
                %sCOMMIT
                END
                for jump in "INPUT -j ORDEAL-IN" "OUTPUT -j ORDEAL-OUT"; do
                  iptables -w -C $jump 2>/dev/null || iptables -w -I $jump || exit 1
                done
                """
                        .formatted(rules);
        String failure = run(script);
        inForce = failure.isEmpty() ? rules.toString() : "unknown";
        return failure;
    }

    private String run(String script) {
        try {
            if (shell == null || shell.hasEnded()) {
                shell = new ContainerShell(docker, container);
            }
            return shell.run(script);
        } catch (InterruptedException | ClosedByInterruptException e) {
            Thread.currentThread().interrupt();
            return "";
        } catch (IOException | DockerException e) {
            return e.toString().strip();
        }
    }
}
