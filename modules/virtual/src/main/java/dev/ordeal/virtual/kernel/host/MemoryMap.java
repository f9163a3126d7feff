package dev.ordeal.virtual.kernel.host;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// What a process has in its memory, as `/proc/PID/maps` says it.
public final class MemoryMap {
    /// One mapping.
    ///
    /// @param file its name, with the device and the number of the inode, which also tell deleted and nameless ones apart
    public record Region(long from, long to, String rights, long offset, String file, String name) {
        public boolean isCode() {
            return rights.charAt(2) == 'x';
        }

        /// The same for all regions with the same part of a file, until the file is changed or another one gets its inode. The device is left out:
        /// each overlay of an image has its own.
        public String content(int process) {
            return name
                    + file.substring(file.lastIndexOf(':'))
                    + "+"
                    + offset
                    + "+"
                    + (to - from)
                    + "@"
                    + Linux.ctimeNanos("/proc/" + process + "/root" + path());
        }

        /// Its name as programs write it.
        public String path() {
            return new String(name.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        }

        public boolean isWritable() {
            return rights.charAt(1) == 'w';
        }

        public boolean overlaps(long start, long end) {
            return start < to && end > from;
        }

        /// The position in its file of an address, or of the end that is next to the address.
        public long inFile(long address) {
            return offset + Math.clamp(address, from, to) - from;
        }

        public boolean isShared() {
            return rights.charAt(3) == 's';
        }
    }

    private MemoryMap() {}

    public static List<Region> of(int process) {
        List<Region> regions = new ArrayList<>();
        for (String line : Linux.text("/proc/" + process + "/maps").split("\n", -1)) {
            String[] parts = line.split(" ", 6);
            if (parts.length < 5) {
                continue;
            }
            int dash = parts[0].indexOf('-');
            String name = parts.length > 5 ? parts[5].strip() : "";
            regions.add(
                    new Region(
                            Long.parseUnsignedLong(parts[0], 0, dash, 16),
                            Long.parseUnsignedLong(parts[0], dash + 1, parts[0].length(), 16),
                            parts[1],
                            Long.parseUnsignedLong(parts[2], 16),
                            parts[3] + ":" + parts[4],
                            name));
        }
        return regions;
    }
}
