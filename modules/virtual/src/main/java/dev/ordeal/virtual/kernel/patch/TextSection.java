package dev.ordeal.virtual.kernel.patch;

import dev.ordeal.virtual.kernel.host.ElfFile;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.util.List;

/// A part of a mapped file that has instructions.
///
/// @param from its offset in the mapping
record TextSection(int from, int size) {
    /// Those in a mapping. A file without section headers, or one that is deleted, is taken whole.
    static List<TextSection> of(int pid, MemoryMap.Region region) {
        int size = new Memory(pid).readableBytes(region);
        try (ElfFile file = new ElfFile(pid, region)) {
            if (file.sections().isEmpty()) {
                return List.of(new TextSection(0, size));
            }
            return file.sections().stream()
                    .filter(ElfFile.Section::isCode)
                    .map(section -> {
                        long offset = section.offset() - region.offset();
                        int from = Math.clamp(offset, 0, size);
                        int to = Math.clamp(offset + section.size(), from, size);
                        return new TextSection(from, to - from);
                    })
                    .toList();
        }
    }
}
