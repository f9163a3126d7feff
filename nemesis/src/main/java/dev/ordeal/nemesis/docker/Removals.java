package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.concurrent.locks.LockSupport;

/// Removes containers, networks and volumes. It must not use docker-java-core, which users of Testcontainers have only under other names.
final class Removals {
    /// An engine that kills a container may keep it, and its networks, for a moment.
    private static final int ATTEMPTS = 50;

    private Removals() {}

    static void removeContainer(DockerClient docker, String id) {
        insist(() -> docker.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec());
    }

    static void removeNetwork(DockerClient docker, String id) {
        insist(() -> docker.removeNetworkCmd(id).exec());
    }

    static void removeVolume(DockerClient docker, String name) {
        insist(() -> docker.removeVolumeCmd(name).exec());
    }

    private static void insist(Runnable removal) {
        for (int attempt = 1; ; attempt++) {
            try {
                removal.run();
                return;
            } catch (NotFoundException e) {
                return;
            } catch (DockerException e) {
                // Another process removes it, or its containers are still being removed.
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
            LockSupport.parkNanos(100_000_000);
        }
    }
}
