package dev.ordeal.virtual.kernel.places;

import dev.ordeal.virtual.kernel.host.ElfFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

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
    private static final int PCDATA_COUNT = 28;
    private static final int UNIT = 32;

    // The indexes in the two arrays that follow `_func`
    private static final int PCDATA_INLINED_CALL = 2;
    private static final int FUNCDATA_INLINE_TREE = 3;

    /// The sections that may have `moduledata`, which begins with the address of this table.
    private static final List<String> MODULE_SECTIONS = List.of(".go.module", ".noptrdata");

    /// Its field `gofunc` is one of these words, depending on the version of Go. It points to the inline trees.
    private static final int FIRST_GOFUNC_WORD = 38;

    private static final int LAST_GOFUNC_WORD = 47;

    /// The right word is the one with which this many functions have valid trees.
    private static final int TESTED_FUNCTIONS = 100;

    private final ByteBuffer bytes;
    private final int header;

    // The sizes of `_func` and `inlinedCall`, and the offset of `parentPc` in that
    private final int recordBytes;
    private final int callBytes;
    private final int parentPc;

    /// What `gofunc` points to; empty if it was not found.
    private ByteBuffer trees = ByteBuffer.allocate(0);

    /// The offset of each `_func` by the function's address. The last entry only marks the end.
    private final NavigableMap<Long, Integer> records = new TreeMap<>();

    private GoTable(ByteBuffer bytes, int header, long textStart) {
        this.bytes = bytes;
        this.header = header;
        boolean isBeforeGo120 = bytes.getLong(header) != HEADER;
        recordBytes = isBeforeGo120 ? 40 : 44;
        callBytes = isBeforeGo120 ? 20 : 16;
        parentPc = isBeforeGo120 ? 16 : 8;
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
                    GoTable table = new GoTable(bytes, at, start == 0 ? text : start);
                    table.findTrees(file, listGofuncWords(file, section.address() + at, pointers));
                    return Optional.of(table);
                }
            }
        }
        return Optional.empty();
    }

    /// Lists the words of `moduledata` that may be `gofunc`.
    private static List<Long> listGofuncWords(ElfFile file, long table, Map<Long, Long> pointers) {
        for (ElfFile.Section section :
                MODULE_SECTIONS.stream().flatMap(name -> file.find(name).stream()).toList()) {
            LongBuffer data = file.read(section).asLongBuffer();
            IntFunction<Long> word =
                    i ->
                            pointers.getOrDefault(
                                    section.address() + (long) Long.BYTES * i, data.get(i));
            for (int i = 0; i + LAST_GOFUNC_WORD < data.limit(); i++) {
                if (word.apply(i) == table) {
                    return IntStream.rangeClosed(i + FIRST_GOFUNC_WORD, i + LAST_GOFUNC_WORD)
                            .mapToObj(word)
                            .toList();
                }
            }
        }
        return List.of();
    }

    private void findTrees(ElfFile file, List<Long> candidates) {
        List<Long> inlined =
                records.headMap(records.lastKey()).entrySet().stream()
                        .flatMap(function ->
                                readInlinedCalls(function).entrySet().stream()
                                        .filter(call -> call.getValue() >= 0)
                                        .limit(1))
                        .map(Map.Entry::getKey)
                        .limit(TESTED_FUNCTIONS)
                        .toList();
        for (long address : candidates) {
            trees = file.readFrom(address);
            if (inlined.stream().allMatch(each -> findOutermostCall(each).isPresent())) {
                return;
            }
        }
        trees = ByteBuffer.allocate(0);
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

    /// Returns `store.go:12`, or nothing for an address outside of Go's code. Inlined code, such as that of a mutex, gets the line of its call.
    String findLine(long address) {
        if (address < records.firstKey() || address >= records.lastKey()) {
            return "";
        }
        return findOutermostCall(address).map(this::formatLine).orElse("");
    }

    private String formatLine(long address) {
        Map.Entry<Long, Integer> function = records.floorEntry(address);
        int record = function.getValue();
        int file = valueAt(readValues(function, record + FILE_VALUES), address);
        int line = valueAt(readValues(function, record + LINE_VALUES), address);
        if (file < 0) {
            return "";
        }
        int nameAt =
                bytes.getInt(
                        offsetOf(UNITS) + Integer.BYTES * (bytes.getInt(record + UNIT) + file));
        return Place.formatLine(ElfFile.text(bytes, offsetOf(FILES) + nameAt), line);
    }

    /// Follows the inline tree from an address to an instruction that has the line of the function's own call. That is the address itself
    /// if its code is not inlined. Empty if the tree is not valid.
    private Optional<Long> findOutermostCall(long address) {
        Map.Entry<Long, Integer> function = records.floorEntry(address);
        NavigableMap<Long, Integer> calls = readInlinedCalls(function);
        int record = function.getValue();
        int treeField =
                record
                        + recordBytes
                        + Integer.BYTES
                                * (bytes.getInt(record + PCDATA_COUNT) + FUNCDATA_INLINE_TREE);
        long site = address;
        for (int call = valueAt(calls, site); call >= 0; call = valueAt(calls, site)) {
            int field = bytes.getInt(treeField) + call * callBytes + parentPc;
            if (field < 0 || field > trees.limit() - Integer.BYTES) {
                return Optional.empty();
            }
            site = function.getKey() + trees.getInt(field);
            // A call comes after its parent in the tree.
            if (!function.equals(records.floorEntry(site)) || valueAt(calls, site) >= call) {
                return Optional.empty();
            }
        }
        return Optional.of(site);
    }

    /// Reads the index in a function's inline tree that each of its addresses has; -1 for code that is not inlined.
    private NavigableMap<Long, Integer> readInlinedCalls(Map.Entry<Long, Integer> function) {
        int record = function.getValue();
        return bytes.getInt(record + PCDATA_COUNT) > PCDATA_INLINED_CALL
                ? readValues(function, record + recordBytes + Integer.BYTES * PCDATA_INLINED_CALL)
                : new TreeMap<>();
    }

    private static int valueAt(NavigableMap<Long, Integer> values, long address) {
        return values.isEmpty() ? -1 : values.floorEntry(address).getValue();
    }

    /// Decodes one of a function's tables of values, by the address from which each holds.
    ///
    /// @param field where the offset of the table is
    private NavigableMap<Long, Integer> readValues(Map.Entry<Long, Integer> function, int field) {
        NavigableMap<Long, Integer> values = new TreeMap<>();
        int offset = bytes.getInt(field);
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
