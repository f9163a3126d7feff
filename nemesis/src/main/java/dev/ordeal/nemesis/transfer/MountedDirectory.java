package dev.ordeal.nemesis.transfer;

import dev.ordeal.nemesis.system.Shell;
import java.util.Collection;
import java.util.List;

/// A directory of this machine that nodes use. If they see it, there is nothing to copy. Otherwise they get a [DirectoryCopy].
public interface MountedDirectory {
    /// The source of the mount: a path, or the name of a volume.
    String source();

    /// Lets nodes see these files and directories as they are here now. A file that is missing here is removed.
    default void upload(Collection<String> paths) {}

    /// Brings the logs and other files that Ordeal reads during a run up to date here.
    default void follow() {}

    /// Brings all files below a path up to date here.
    default void download(String path) {}

    /// A shell whose commands share a subdirectory with this machine.
    default Shell sharing(String path, Shell shell) {
        return (job, limit) -> {
            upload(List.of(path));
            try {
                return shell.run(job, limit);
            } finally {
                download(path);
            }
        };
    }
}
