package dev.ordeal.virtual.kernel.places;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/// Decodes machine code, as far as [PlaceFinder] needs it.
public interface Disassembler {
    enum Kind {
        CALL,
        /// A call through the pointer at a fixed address, such as an entry of the global offset table.
        CALL_VIA_SLOT,
        JUMP_VIA_SLOT,
        ATOMIC,
        /// A write to a global variable.
        STORE,
        /// A return, a system call or a trap.
        EXIT,
        OTHER
    }

    /// One decoded instruction.
    ///
    /// @param target the address of the function, the slot or the variable; 0 if the instruction has none
    /// @param mnemonic the same number for all instructions that do the same, whatever their operands
    record Instruction(long address, int length, Kind kind, long target, int mnemonic) {}

    /// Decodes a range of a section. Returns nothing unless all of it is instructions, because data must never be patched.
    List<Instruction> decode(ByteBuffer section, int from, int size, long address);

    /// Loads the disassembler of x86-64. A simulation has this module on the boot class path, which cannot see the library, and where the
    /// library could not read its tables. So the one class that uses it gets a loader below the application's.
    static Disassembler load() {
        final class Loader extends ClassLoader {
            Class<?> define(String name) throws IOException {
                try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                    byte[] bytes = Objects.requireNonNull(in).readAllBytes();
                    return defineClass(name, bytes, 0, bytes.length);
                }
            }
        }
        try {
            return new Loader()
                    .define(Disassembler.class.getPackageName() + ".X86Disassembler")
                    .asSubclass(Disassembler.class)
                    .getConstructor()
                    .newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the disassembler", e);
        }
    }
}
