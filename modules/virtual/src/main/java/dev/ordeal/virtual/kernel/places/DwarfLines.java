package dev.ordeal.virtual.kernel.places;

import static dev.ordeal.virtual.kernel.places.Leb128.readSigned;
import static dev.ordeal.virtual.kernel.places.Leb128.readUnsigned;

import dev.ordeal.virtual.kernel.host.ElfFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.regex.Pattern;

/// Finds source lines in the section `.debug_line`, by section 6.2 of DWARF 5. It reads versions 2 to 5.
final class DwarfLines {
    /// Code that was inlined from these directories gets the last line of the program's own before it.
    private static final Pattern STANDARD_LIBRARY =
            Pattern.compile("/usr/(include|lib)/|/rustc/|library/|.*/include/c\\+\\+/");

    private static final int DW_LNS_COPY = 1;
    private static final int DW_LNS_ADVANCE_PC = 2;
    private static final int DW_LNS_ADVANCE_LINE = 3;
    private static final int DW_LNS_SET_FILE = 4;
    private static final int DW_LNS_CONST_ADD_PC = 8;
    private static final int DW_LNS_FIXED_ADVANCE_PC = 9;
    private static final int DW_LNE_END_SEQUENCE = 1;
    private static final int DW_LNE_SET_ADDRESS = 2;
    private static final int DW_LNCT_PATH = 1;
    private static final int DW_LNCT_DIRECTORY_INDEX = 2;
    private static final int DW_FORM_STRING = 0x08;
    private static final int DW_FORM_DATA16 = 0x1e;
    private static final int DW_FORM_LINE_STRP = 0x1f;

    private final ByteBuffer in;
    private final ByteBuffer strings;
    private final NavigableSet<Long> wanted;
    private final Map<Long, String> found = new HashMap<>();

    /// The paths of the current unit's files; empty for those of the standard library.
    private List<String> files = List.of();

    // The registers of the state machine
    private long address;
    private int file = 1;
    private int line = 1;

    /// The address of the last row, and the last file and line that were the program's own.
    private long rowAddress;

    private String ownPath = "";
    private int ownLine;

    private DwarfLines(ElfFile elf, NavigableSet<Long> wanted) {
        in = elf.read(".debug_line");
        strings = elf.read(".debug_line_str");
        this.wanted = wanted;
    }

    /// Returns `store.c:12` for those of the addresses that have a line.
    static Map<Long, String> find(ElfFile elf, NavigableSet<Long> addresses) {
        DwarfLines lines = new DwarfLines(elf, addresses);
        while (lines.in.hasRemaining()) {
            lines.readUnit();
        }
        return lines.found;
    }

    private void readUnit() {
        int end = in.getInt() + in.position();
        int version = in.getShort();
        skip(version >= 5 ? 2 : 0); // The sizes of addresses and segments
        int program = in.getInt() + in.position();
        skip(version >= 4 ? 3 : 2); // The sizes of instructions, and the default of is_stmt
        int lineBase = in.get();
        int lineRange = in.get() & 0xff;
        int opcodeBase = in.get() & 0xff;
        byte[] operandCounts = new byte[opcodeBase - 1];
        in.get(operandCounts);
        List<String> paths = version >= 5 ? readEntries(readEntries(List.of())) : readOldFiles();
        files =
                paths.stream()
                        .map(path -> STANDARD_LIBRARY.matcher(path).lookingAt() ? "" : path)
                        .toList();

        in.position(program);
        while (in.position() < end) {
            int opcode = in.get() & 0xff;
            if (opcode >= opcodeBase) {
                address += (opcode - opcodeBase) / lineRange;
                line += lineBase + (opcode - opcodeBase) % lineRange;
                addRow();
                continue;
            }
            switch (opcode) {
                case 0 -> runExtendedOpcode();
                case DW_LNS_COPY -> addRow();
                case DW_LNS_ADVANCE_PC -> address += readUnsigned(in);
                case DW_LNS_ADVANCE_LINE -> line += (int) readSigned(in);
                case DW_LNS_SET_FILE -> file = (int) readUnsigned(in);
                case DW_LNS_CONST_ADD_PC -> address += (255 - opcodeBase) / lineRange;
                case DW_LNS_FIXED_ADVANCE_PC -> address += in.getChar();
                default -> skipNumbers(operandCounts[opcode - 1]);
            }
        }
    }

    private void runExtendedOpcode() {
        int end = (int) readUnsigned(in) + in.position();
        int opcode = in.get();
        if (opcode == DW_LNE_SET_ADDRESS) {
            address = in.getLong();
        } else if (opcode == DW_LNE_END_SEQUENCE) {
            addRow();
            file = 1;
            line = 1;
            ownPath = "";
        }
        in.position(end);
    }

    /// Gives the addresses since the last row their line, and begins a new row.
    private void addRow() {
        if (!ownPath.isEmpty() && rowAddress < address) {
            wanted.subSet(rowAddress, address)
                    .forEach(each -> found.put(each, Place.formatLine(ownPath, ownLine)));
        }
        rowAddress = address;
        if (line > 0 && file < files.size() && !files.get(file).isEmpty()) {
            ownPath = files.get(file);
            ownLine = line;
        }
    }

    /// Reads the table of directories or files in version 5, and returns their paths.
    private List<String> readEntries(List<String> directories) {
        int[][] formats = new int[in.get()][];
        for (int i = 0; i < formats.length; i++) {
            formats[i] = new int[] {(int) readUnsigned(in), (int) readUnsigned(in)};
        }
        List<String> paths = new ArrayList<>();
        for (long left = readUnsigned(in); left > 0; left--) {
            String name = "";
            String directory = "";
            for (int[] format : formats) {
                int content = format[0];
                int form = format[1];
                if (form == DW_FORM_DATA16) {
                    skip(16);
                } else if (form == DW_FORM_STRING || form == DW_FORM_LINE_STRP) {
                    String text =
                            form == DW_FORM_STRING
                                    ? readText()
                                    : ElfFile.text(strings, in.getInt());
                    name = content == DW_LNCT_PATH ? text : name;
                } else if (content == DW_LNCT_DIRECTORY_INDEX) {
                    directory = directories.get((int) readUnsigned(in)) + "/";
                } else {
                    skipNumbers(1);
                }
            }
            paths.add(name.startsWith("/") ? name : directory + name);
        }
        return paths;
    }

    /// Reads the directories and files of versions 2 to 4, which count both from 1.
    private List<String> readOldFiles() {
        List<String> directories = new ArrayList<>(List.of("."));
        for (String name = readText(); !name.isEmpty(); name = readText()) {
            directories.add(name);
        }
        List<String> paths = new ArrayList<>(List.of(""));
        for (String name = readText(); !name.isEmpty(); name = readText()) {
            paths.add(directories.get((int) readUnsigned(in)) + "/" + name);
            skipNumbers(2); // The time and the size
        }
        return paths;
    }

    private String readText() {
        String text = ElfFile.text(in, in.position());
        while (in.get() != 0) {}
        return text;
    }

    private void skip(int bytes) {
        in.position(in.position() + bytes);
    }

    private void skipNumbers(int count) {
        for (int i = 0; i < count; i++) {
            var _ = readUnsigned(in);
        }
    }
}
