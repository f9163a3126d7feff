package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Elf.SHF_COMPRESSED;
import static dev.ordeal.virtual.kernel.abi.Elf.SHF_EXECINSTR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.virtual.kernel.abi.Structs.Elf64Ehdr;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Shdr;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the sections of a program or a library that a process has mapped; see elf(5).
public final class ElfFile implements AutoCloseable {
    private static final int MAGIC = 0x464c457f;

    /// Only so much of a section is read, which bounds the time and the memory that the largest programs take.
    private static final int MAX_SECTION_BYTES = 64 << 20;

    /// One section header.
    ///
    /// @param link the index of another section, such as that with the names of a symbol table
    public record Section(
            String name, int type, long flags, long address, long offset, long size, int link) {
        public boolean isCode() {
            return (flags & SHF_EXECINSTR) != 0;
        }
    }

    private final int file;
    private final List<Section> sections = new ArrayList<>();

    /// Opens the file of a mapping. One that is deleted, or in another format, has no sections.
    public ElfFile(int process, MemoryMap.Region region) {
        file = Linux.open("/proc/" + process + "/root" + region.path(), O_RDONLY);
        ByteBuffer header = read(0, Elf64Ehdr.SIZE);
        if (header.limit() == Elf64Ehdr.SIZE && header.getInt(0) == MAGIC) {
            readSections(header);
        }
    }

    private void readSections(ByteBuffer header) {
        ByteBuffer table =
                read(
                        header.getLong(Elf64Ehdr.E_SHOFF),
                        (long) header.getChar(Elf64Ehdr.E_SHNUM) * Elf64Shdr.SIZE);
        int namesAt = header.getChar(Elf64Ehdr.E_SHSTRNDX) * Elf64Shdr.SIZE;
        if (namesAt + Elf64Shdr.SIZE > table.limit()) {
            return;
        }
        ByteBuffer names = read(parseSection(table, namesAt, ""));
        for (int at = 0; at + Elf64Shdr.SIZE <= table.limit(); at += Elf64Shdr.SIZE) {
            sections.add(parseSection(table, at, text(names, table.getInt(at))));
        }
    }

    private static Section parseSection(ByteBuffer table, int at, String name) {
        return new Section(
                name,
                table.getInt(at + Elf64Shdr.SH_TYPE),
                table.getLong(at + Elf64Shdr.SH_FLAGS),
                table.getLong(at + Elf64Shdr.SH_ADDR),
                table.getLong(at + Elf64Shdr.SH_OFFSET),
                table.getLong(at + Elf64Shdr.SH_SIZE),
                table.getInt(at + Elf64Shdr.SH_LINK));
    }

    public List<Section> sections() {
        return sections;
    }

    public Optional<Section> find(String name) {
        return sections.stream().filter(section -> section.name.equals(name)).findFirst();
    }

    /// Reads a section by its name. One that is missing or compressed is empty.
    public ByteBuffer read(String name) {
        return find(name)
                .filter(section -> (section.flags & SHF_COMPRESSED) == 0)
                .map(this::read)
                .orElseGet(() -> ByteBuffer.allocate(0));
    }

    public ByteBuffer read(Section section) {
        return read(section.offset, section.size);
    }

    /// Reads from an address to the end of its section. The result is empty if no section has the address.
    public ByteBuffer readFrom(long address) {
        for (Section section : sections) {
            long skipped = address - section.address;
            if (section.address > 0 && skipped >= 0 && skipped < section.size) {
                return read(section.offset + skipped, section.size - skipped);
            }
        }
        return ByteBuffer.allocate(0);
    }

    private ByteBuffer read(long from, long size) {
        ByteBuffer bytes =
                ByteBuffer.allocate(Math.clamp(size, 0, MAX_SECTION_BYTES))
                        .order(ByteOrder.LITTLE_ENDIAN);
        byte[] part;
        do {
            part = Linux.read(file, from + bytes.position(), bytes.remaining());
            bytes.put(part);
        } while (part.length > 0 && bytes.hasRemaining());
        return bytes.flip();
    }

    /// Returns the text that begins at an offset and ends with a zero; empty if the offset is outside of the table.
    public static String text(ByteBuffer table, int from) {
        int to = from;
        while (to >= 0 && to < table.limit() && table.get(to) != 0) {
            to++;
        }
        return to == from ? "" : UTF_8.decode(table.slice(from, to - from)).toString();
    }

    @Override
    public void close() {
        Linux.close(file);
    }
}
