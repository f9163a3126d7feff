package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_NULL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;

import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Registers;
import dev.ordeal.virtual.kernel.patch.Tracee;
import dev.ordeal.virtual.world.Equipment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// A program that ptrace holds before its first instruction, when it can still get more arguments.
final class LoadedProgram implements Equipment.Loaded {
    private static final int WORD = 8;

    private final LinuxProcess process;

    private LoadedProgram(LinuxProcess process) {
        this.process = process;
    }

    /// Gives it the options that the machine has for it. They are not in `/proc`, where scripts look for the command that they started.
    static void equip(LinuxProcess process, Equipment equipment) {
        LoadedProgram program = new LoadedProgram(process);
        UsedFiles.note(process.program, program.path());
        List<String> options = equipment.options(program);
        if (!options.isEmpty()) {
            program.insert(options);
        }
    }

    @Override
    public String path() {
        return process.executable();
    }

    @Override
    public List<String> arguments() {
        return texts("cmdline").skip(1).toList();
    }

    @Override
    public String variable(String name) {
        return texts("environ")
                .filter(each -> each.startsWith(name + "="))
                .map(each -> each.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    private Stream<String> texts(String file) {
        byte[] bytes =
                Linux.text("/proc/" + process.hostPid + "/" + file)
                        .getBytes(StandardCharsets.ISO_8859_1);
        return Stream.of(new String(bytes, StandardCharsets.UTF_8).split("\0"));
    }

    @Override
    public boolean exists(String path) {
        int file = find(path);
        Linux.close(file);
        return file >= 0;
    }

    @Override
    public String text(String path) {
        int file = find(path);
        // A pipe would lose what is read, or never end.
        boolean isPlain = file >= 0 && HostFiles.isFile(file);
        String text = isPlain ? Linux.text("/proc/self/fd/" + file) : "";
        Linux.close(file);
        return text;
    }

    private int find(String path) {
        return Paths.find(process, Paths.absolute(process, AT_FDCWD, path), true);
    }

    /// The stack begins with a table: the number of arguments, their addresses, those of the environment, and the auxiliary vector. The
    /// table moves down, and the new texts come where it ended.
    private void insert(List<String> options) {
        long table = Registers.get(process.hostPid, Registers.STACK_POINTER);
        long count = process.memory.i64(table);
        int size = (int) (endOfTable() - table);
        byte[] texts = (String.join("\0", options) + "\0").getBytes(StandardCharsets.UTF_8);
        long moved = (table - WORD * (long) options.size() - texts.length) & -16;
        byte[] old = process.memory.bytes(table, size);

        ByteBuffer stack = ByteBuffer.allocate((int) (table - moved) + size);
        stack.order(ByteOrder.LITTLE_ENDIAN).putLong(count + options.size()).put(old, WORD, WORD);
        long text = moved + size + WORD * (long) options.size();
        for (String option : options) {
            stack.putLong(text);
            text += option.getBytes(StandardCharsets.UTF_8).length + 1;
        }
        stack.put(old, 2 * WORD, size - 2 * WORD).put(texts);
        try {
            process.memory.put(moved, stack.array());
        } catch (Memory.BadAddress e) {
            return; // Its own arguments have filled the stack to the end of a page.
        }
        Registers.set(process.hostPid, Registers.STACK_POINTER, moved);
    }

    /// The auxiliary vector has pairs of words.
    private long endOfTable() {
        long at = new Tracee(process.hostPid, process.hostPid).auxvAddress();
        while (process.memory.i64(at) != AT_NULL) {
            at += 2 * WORD;
        }
        return at + 2 * WORD;
    }
}
