package dev.ordeal.virtual.kernel.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.Paths;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/// The files that programs read with an [amendment][dev.ordeal.virtual.world.Equipment#amendment]. Each `open` or `stat` gets a copy
/// in memory, and the real file stays as it is.
final class AmendedFiles {
    private static final String NAME = "ordeal-amended-";

    private AmendedFiles() {}

    /// Returns a descriptor of the supervisor; negative if the real file is to be used.
    static int open(LinuxProcess process, String path, boolean follows) {
        UnaryOperator<byte[]> amendment = process.program.equipment.amendment(path);
        if (amendment == null) {
            return -1;
        }
        byte[] content = {};
        int file = Paths.find(process, path, follows);
        if (file >= 0) {
            try {
                if (!HostFiles.isFile(file)) {
                    return -1;
                }
                content = Linux.text("/proc/self/fd/" + file).getBytes(ISO_8859_1);
            } finally {
                Linux.close(file);
            }
        }
        byte[] amended = amendment.apply(content);
        return Arrays.equals(amended, content) ? -1 : Linux.memfd(NAME + path.hashCode(), amended);
    }

    /// The inode number that all copies of one file share, or `cp` would take it for replaced; 0 for other files.
    ///
    /// @param link where the descriptor leads in `/proc`
    static int inode(String link) {
        return link.startsWith("/memfd:" + NAME) ? (link.hashCode() >>> 2) | (1 << 30) : 0;
    }
}
