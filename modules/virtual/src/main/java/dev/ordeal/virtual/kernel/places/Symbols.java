package dev.ordeal.virtual.kernel.places;

import static dev.ordeal.virtual.kernel.abi.Elf.R_X86_64_RELATIVE;
import static dev.ordeal.virtual.kernel.abi.Elf.SHT_DYNSYM;
import static dev.ordeal.virtual.kernel.abi.Elf.SHT_RELA;
import static dev.ordeal.virtual.kernel.abi.Elf.SHT_SYMTAB;
import static dev.ordeal.virtual.kernel.abi.Elf.STT_FUNC;

import dev.ordeal.virtual.kernel.abi.Structs.Elf64Rela;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Sym;
import dev.ordeal.virtual.kernel.host.ElfFile;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The functions of a program or a library, and the names of what they call.
final class Symbols {
    /// @param name empty if the file is stripped
    record Symbol(long address, int size, String name) {}

    /// Null unless it is a program in Go.
    final @Nullable GoTable goTable;

    private final NavigableMap<Long, Symbol> functions = new TreeMap<>();

    /// The names of the functions of other files, by the addresses of their slots and of their stubs in the procedure linkage table.
    private final Map<Long, String> imports = new HashMap<>();

    /// The addresses in this file that the loader writes to slots.
    private final Map<Long, Long> pointers = new HashMap<>();

    /// The addresses of the functions that have a name with a leading underscore.
    private final Set<Long> reserved = new HashSet<>();

    Symbols(ElfFile file, Disassembler disassembler) {
        file.find(".eh_frame").ifPresent(section -> readUnwindTable(file.read(section), section));
        for (ElfFile.Section section : file.sections()) {
            switch (section.type()) {
                case SHT_SYMTAB, SHT_DYNSYM -> readSymbols(file, section);
                case SHT_RELA -> readRelocations(file, section);
                default -> {}
            }
        }
        file.sections().stream()
                .filter(section -> section.name().startsWith(".plt"))
                .forEach(section -> readStubs(file.read(section), section, disassembler));
        goTable = GoTable.read(file, pointers).orElse(null);
        if (goTable != null) {
            goTable.listFunctions().forEach(each -> functions.put(each.address, each));
        }
    }

    /// Takes the bounds of each function from its frame description entry, which stripping keeps.
    private void readUnwindTable(ByteBuffer entries, ElfFile.Section section) {
        for (int at = 0; at + 16 <= entries.limit() && entries.getInt(at) > 0; ) {
            boolean describesFunction = entries.getInt(at + 4) != 0;
            if (describesFunction) {
                long address = section.address() + at + 8 + entries.getInt(at + 8);
                functions.put(address, new Symbol(address, entries.getInt(at + 12), ""));
            }
            at += Integer.BYTES + entries.getInt(at);
        }
    }

    private void readSymbols(ElfFile file, ElfFile.Section section) {
        ByteBuffer table = file.read(section);
        ByteBuffer names = file.read(file.sections().get(section.link()));
        for (int at = 0; at < table.limit(); at += Elf64Sym.SIZE) {
            long address = table.getLong(at + Elf64Sym.ST_VALUE);
            int size = table.getInt(at + Elf64Sym.ST_SIZE);
            if ((table.get(at + Elf64Sym.ST_INFO) & 0xf) == STT_FUNC && size > 0) {
                String name = SymbolNames.demangle(ElfFile.text(names, table.getInt(at)));
                // Of the aliases in the C library, programs call the one without underscores.
                if (!name.startsWith("_") || nameAt(address).isEmpty()) {
                    functions.put(address, new Symbol(address, size, name));
                }
                if (name.startsWith("_")) {
                    reserved.add(address);
                }
            }
        }
    }

    private void readRelocations(ElfFile file, ElfFile.Section section) {
        ByteBuffer table = file.read(section);
        ByteBuffer symbols = file.read(".dynsym");
        ByteBuffer names = file.read(".dynstr");
        for (int at = 0; at < table.limit(); at += Elf64Rela.SIZE) {
            long slot = table.getLong(at);
            // The upper half is the index of the symbol, and the lower one the type.
            long info = table.getLong(at + Elf64Rela.R_INFO);
            int symbolAt = (int) (info >>> Integer.SIZE) * Elf64Sym.SIZE;
            if ((int) info == R_X86_64_RELATIVE) {
                pointers.put(slot, table.getLong(at + Elf64Rela.R_ADDEND));
            } else if (symbolAt > 0 && symbolAt < symbols.limit()) {
                String symbol = ElfFile.text(names, symbols.getInt(symbolAt));
                imports.put(slot, SymbolNames.demangle(symbol));
            }
        }
    }

    /// A stub jumps through the slot of its function, and begins at a multiple of 8.
    private void readStubs(ByteBuffer code, ElfFile.Section section, Disassembler disassembler) {
        for (Disassembler.Instruction each :
                disassembler.decode(code, 0, code.limit(), section.address())) {
            if (each.kind() == Disassembler.Kind.JUMP_VIA_SLOT) {
                imports.put(each.address() & -8, nameInSlot(each.target()));
            }
        }
    }

    Collection<Symbol> functionsIn(ElfFile.Section section) {
        return functions.subMap(section.address(), section.address() + section.size()).values();
    }

    /// Whether a function belongs to the C library or a sanitizer that is linked statically. C reserves some names for those.
    boolean isReserved(Symbol function) {
        return reserved.contains(function.address);
    }

    /// Returns the name of the function at an address; empty if it is unknown.
    String nameAt(long address) {
        Symbol function = functions.get(address);
        return imports.getOrDefault(address, function == null ? "" : function.name);
    }

    /// Returns the name of the function to which a slot points; empty if it is unknown.
    String nameInSlot(long slot) {
        return nameAt(pointers.getOrDefault(slot, slot));
    }
}
