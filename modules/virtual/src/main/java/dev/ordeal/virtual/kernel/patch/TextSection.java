package dev.ordeal.virtual.kernel.patch;

import static dev.ordeal.virtual.kernel.abi.Elf.SHF_EXECINSTR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;

import dev.ordeal.virtual.kernel.abi.Structs.Elf64Ehdr;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Shdr;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A part of a mapped file that has instructions.
///
/// @param from its offset in the mapping
record TextSection(int from, int size) {
    private static final int MAGIC = 0x464c457f;

    /// Those in a mapping. A file without section headers, or one that is deleted, is taken whole.
    static List<TextSection> of(int pid, MemoryMap.Region region) {
        int size = new Memory(pid).readableBytes(region);
        int file = Linux.open("/proc/" + pid + "/root" + region.path(), O_RDONLY);
        ByteBuffer headers = sectionHeaders(file);
        Linux.close(file);
        if (!headers.hasRemaining()) {
            return List.of(new TextSection(0, size));
        }
        List<TextSection> sections = new ArrayList<>();
        for (int at = 0; at + Elf64Shdr.SIZE <= headers.limit(); at += Elf64Shdr.SIZE) {
            if ((headers.getLong(at + Elf64Shdr.SH_FLAGS) & SHF_EXECINSTR) != 0) {
                long offset = headers.getLong(at + Elf64Shdr.SH_OFFSET) - region.offset();
                int from = Math.clamp(offset, 0, size);
                int to = Math.clamp(offset + headers.getLong(at + Elf64Shdr.SH_SIZE), from, size);
                sections.add(new TextSection(from, to - from));
            }
        }
        return Collections.unmodifiableList(sections);
    }

    private static ByteBuffer sectionHeaders(int file) {
        ByteBuffer header = read(file, 0, Elf64Ehdr.SIZE);
        return header.limit() < Elf64Ehdr.SIZE || header.getInt(0) != MAGIC
                ? ByteBuffer.allocate(0)
                : read(
                        file,
                        header.getLong(Elf64Ehdr.E_SHOFF),
                        header.getChar(Elf64Ehdr.E_SHNUM) * Elf64Shdr.SIZE);
    }

    private static ByteBuffer read(int file, long from, int size) {
        return ByteBuffer.wrap(Linux.read(file, from, size)).order(ByteOrder.LITTLE_ENDIAN);
    }
}
