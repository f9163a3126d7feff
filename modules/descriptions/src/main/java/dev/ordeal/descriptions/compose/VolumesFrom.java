package dev.ordeal.descriptions.compose;

import dev.ordeal.nemesis.system.Container.Kind;
import java.util.List;

/// An entry of `volumes_from`: a service that lends all its volumes.
record VolumesFrom(String service, boolean isReadOnly) {
    /// Without containers from outside of the project.
    static List<VolumesFrom> read(Value entries) {
        return entries.texts().stream()
                .filter(entry -> !entry.startsWith("container:"))
                .map(entry -> new VolumesFrom(entry.replaceFirst(":.*", ""), entry.endsWith(":ro")))
                .toList();
    }

    /// The lender's mounts, as the borrower has them.
    List<ServiceMount> borrow(List<ServiceMount> mounts) {
        return mounts.stream()
                .filter(mount -> mount.kind() != Kind.TMPFS)
                .map(mount ->
                        new ServiceMount(
                                isReadOnly ? Kind.READ_ONLY : mount.kind(),
                                mount.source(),
                                mount.volume(),
                                mount.target(),
                                true))
                .toList();
    }

    /// Gives an anonymous volume of the lender a name, under which it can be shared.
    static ServiceMount lend(String lender, ServiceMount mount) {
        String name =
                mount.volume().isEmpty()
                        ? lender + mount.target().replace('/', ':')
                        : mount.volume();
        return new ServiceMount(
                mount.kind(), mount.source(), name, mount.target(), mount.startsEmpty());
    }
}
