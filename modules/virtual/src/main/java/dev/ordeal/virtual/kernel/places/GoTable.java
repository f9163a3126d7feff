package dev.ordeal.virtual.kernel.places;

import dev.ordeal.virtual.kernel.host.ElfFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The functions and lines of a program in Go 1.18 or later. Its runtime needs this table (`pclntab`), so stripping keeps it.
final class GoTable {
    /// A position-independent program has the table in one of the last two.
    private static final List<String> SECTIONS =
            List.of(".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro");

    /// The magic number, the unit of addresses and the size of pointers. The lowest bit is set since Go 1.20.
    private static final long HEADER = 0x0801_0000_ffff_fff1L;

    // The fields of `pcHeader`
    private static final int FUNCTION_COUNT = 8;
    private static final int TEXT_START = 24;
    private static final int NAMES = 32;
    private static final int UNITS = 40;
    private static final int FILES = 48;
    private static final int VALUES = 56;
    private static final int FUNCTIONS = 64;

    // The fields of `_func`
    private static final int NAME = 4;
    private static final int FILE_VALUES = 20;
    private static final int LINE_VALUES = 24;
    private static final int UNIT = 32;

    /// The arguments of an inlined call have the lines of their declarations, so its line is the highest of so many before it.
    private static final int LINES_BEFORE_INLINED = 3;

    private final ByteBuffer bytes;
    private final int header;

    /// The offset of each `_func` by the function's address. The last entry only marks the end.
    private final NavigableMap<Long, Integer> records = new TreeMap<>();

    private GoTable(ByteBuffer bytes, int header, long textStart) {
        this.bytes = bytes;
        this.header = header;
        for (int i = 0; i <= bytes.getInt(header + FUNCTION_COUNT); i++) {
            int entry = offsetOf(FUNCTIONS) + 2 * Integer.BYTES * i;
            records.put(
                    textStart + bytes.getInt(entry),
                    offsetOf(FUNCTIONS) + bytes.getInt(entry + Integer.BYTES));
        }
    }

    /// Reads the table; empty if the file has none.
    ///
    /// @param pointers what the loader writes to addresses in the file
    static Optional<GoTable> read(ElfFile file, Map<Long, Long> pointers) {
        for (ElfFile.Section section :
                SECTIONS.stream().flatMap(name -> file.find(name).stream()).toList()) {
            ByteBuffer bytes = file.read(section);
            for (int at = 0; at + FUNCTIONS < bytes.limit(); at += Long.BYTES) {
                if ((bytes.getLong(at) | 1) == HEADER) {
                    long start =
                            pointers.getOrDefault(
                                    section.address() + at + TEXT_START,
                                    bytes.getLong(at + TEXT_START));
                    // Newer versions of Go leave that field empty.
                    long text = file.find(".text").map(ElfFile.Section::address).orElse(0L);
                    return Optional.of(new GoTable(bytes, at, start == 0 ? text : start));
                }
            }
        }
        return Optional.empty();
    }

    private int offsetOf(int table) {
        return header + bytes.getInt(header + table);
    }

    List<Symbols.Symbol> listFunctions() {
        List<Symbols.Symbol> functions = new ArrayList<>();
        records.headMap(records.lastKey())
                .forEach((address, record) -> {
                    String name =
                            ElfFile.text(bytes, offsetOf(NAMES) + bytes.getInt(record + NAME));
                    int size = (int) (records.higherKey(address) - address);
                    functions.add(new Symbols.Symbol(address, size, name));
                });
        return functions;
    }

    /// Returns `store.go:12`, or nothing for an address outside of Go's code. Code that was inlined from another file, such as that of a
    /// mutex, gets a line of the function's own file before it.
    String findLine(long address) {
        Map.Entry<Long, Integer> function = records.floorEntry(address);
        if (function == null || address >= records.lastKey()) {
            return "";
        }
        NavigableMap<Long, Integer> files = readValues(function, FILE_VALUES);
        NavigableMap<Long, Integer> lines = readValues(function, LINE_VALUES);
        if (files.isEmpty()) {
            return "";
        }
        int ownFile = files.firstEntry().getValue();
        int unit = bytes.getInt(function.getValue() + UNIT);
        int nameAt = bytes.getInt(offsetOf(UNITS) + Integer.BYTES * (unit + ownFile));
        String path = ElfFile.text(bytes, offsetOf(FILES) + nameAt);
        boolean isInlined = files.floorEntry(address).getValue() != ownFile;
        return lines.headMap(address, true).descendingMap().entrySet().stream()
                .filter(line -> files.floorEntry(line.getKey()).getValue() == ownFile)
                .limit(isInlined ? LINES_BEFORE_INLINED : 1)
                .map(Map.Entry::getValue)
                .max(Integer::compare)
                .map(line -> Place.formatLine(path, line))
                .orElse("");
    }

    /// Decodes one of a function's tables of values, by the address from which each holds.
    private NavigableMap<Long, Integer> readValues(Map.Entry<Long, Integer> function, int field) {
        NavigableMap<Long, Integer> values = new TreeMap<>();
        int offset = bytes.getInt(function.getValue() + field);
        if (offset == 0) {
            return values;
        }
        ByteBuffer in = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        in.position(offsetOf(VALUES) + offset);
        long address = function.getKey();
        for (int value = -1; ; address += Leb128.readUnsigned(in)) {
            int zigzag = (int) Leb128.readUnsigned(in);
            if (zigzag == 0 && !values.isEmpty()) {
                break;
            }
            value += (zigzag >>> 1) ^ -(zigzag & 1);
            values.put(address, value);
        }
        return values;
    }
}
