package dev.ordeal.virtual.kernel.places;

import dev.ordeal.virtual.kernel.host.ElfFile;
import dev.ordeal.virtual.kernel.places.Disassembler.Instruction;
import dev.ordeal.virtual.kernel.places.Disassembler.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Lists the places in the functions of one file: before each call, atomic instruction and write to a global variable, and after each
/// atomic instruction and call that synchronizes.
final class PlaceFinder {
    /// A file with more code has places only in the functions that synchronize, because a survey patches each one.
    private static final long MAX_CODE_BYTES = 4 << 20;

    /// The functions after this many places have none. To patch these takes about a second in each process.
    private static final int MAX_PLACES = 100_000;

    /// Go's standard library and the helpers of its compiler. The runtime's assembly functions have no package.
    private static final Pattern GO_LIBRARY =
            Pattern.compile(
                    "[^.]*$|(archive|bufio|bytes|cmp|compress|container|context|crypto|database|debug|embed|encoding|errors|expvar"
                            + "|flag|fmt|go|hash|html|image|index|internal|io|iter|log|maps|math|mime|net|os|path|plugin|reflect|regexp"
                            + "|runtime|slices|sort|strconv|strings|sync|syscall|testing|text|time|type|unicode|unique|vendor|weak)"
                            + "(?!\\.\\w+/)[./:]");

    /// Calls that a compiler adds, and that say nothing about the program's logic.
    private static final Pattern GENERATED_CALLS =
            Pattern.compile("runtime\\.(morestack|gcWriteBarrier|duff|panic)|__(a|t|m|ub)san");

    private final ElfFile file;
    private final Symbols symbols;
    private final Disassembler disassembler;
    private final List<Place> places = new ArrayList<>();

    /// How many places each step has in the functions of each name, which overloads and instances of a template share.
    private final Map<PlaceName, Integer> counts = new HashMap<>();

    /// The step of each call by the name of its function, and whether it synchronizes. Many places share them.
    private final Map<String, Step> calls = new HashMap<>();

    private record Step(String text, boolean synchronizes) {
        static Step of(String text) {
            return new Step(text, PlaceName.synchronizes(text));
        }
    }

    private static final Step ATOMIC = Step.of(PlaceName.ATOMIC);
    private static final Step STORE = Step.of(PlaceName.STORE);

    private PlaceFinder(ElfFile file, Symbols symbols, Disassembler disassembler) {
        this.file = file;
        this.symbols = symbols;
        this.disassembler = disassembler;
    }

    static List<Place> find(ElfFile file, Symbols symbols, Disassembler disassembler) {
        PlaceFinder finder = new PlaceFinder(file, symbols, disassembler);
        file.find(".text").ifPresent(finder::addSection);
        return finder.places;
    }

    private void addSection(ElfFile.Section text) {
        ByteBuffer code = file.read(text);
        List<Symbols.Symbol> own = symbols.functionsIn(text).stream().filter(this::isOwn).toList();
        boolean isLarge = own.stream().mapToLong(Symbols.Symbol::size).sum() > MAX_CODE_BYTES;
        long decodedUntil = 0;
        for (Symbols.Symbol function : own) {
            if (places.size() >= MAX_PLACES) {
                return;
            }
            int from = (int) (function.address() - text.address());
            if (from < decodedUntil || function.size() > code.limit() - from) {
                continue;
            }
            decodedUntil = (long) from + function.size();
            List<Instruction> instructions =
                    disassembler.decode(code, from, function.size(), function.address());
            List<Found> found = findSteps(instructions);
            if (isLarge && found.stream().noneMatch(each -> each.step.synchronizes)) {
                continue;
            }
            String name = function.name().isEmpty() ? nameByCode(instructions) : function.name();
            for (Found each : found) {
                int number = counts.merge(new PlaceName(name, each.step.text, 0), 1, Integer::sum);
                int at = (int) (each.address - text.address());
                places.add(
                        new Place(
                                new PlaceName(name, each.step.text, number),
                                each.address,
                                text.offset() + at,
                                code.getShort(at)));
            }
        }
    }

    private boolean isOwn(Symbols.Symbol function) {
        return symbols.goTable == null
                ? !symbols.isReserved(function)
                : !GO_LIBRARY.matcher(function.name()).lookingAt();
    }

    /// Names a stripped function by its mnemonics, which stay the same if a rebuild only moves it.
    private static String nameByCode(List<Instruction> instructions) {
        int hash = instructions.stream().map(Instruction::mnemonic).toList().hashCode();
        return "function_" + Integer.toHexString(hash);
    }

    private record Found(long address, Step step) {}

    private List<Found> findSteps(List<Instruction> instructions) {
        List<Found> found = new ArrayList<>();
        Step lastSynchronization = null;
        for (Instruction each : instructions) {
            Step step = findStep(each).orElse(null);
            if (each.kind() == Kind.EXIT) {
                lastSynchronization = null;
            } else if (step != null && step.synchronizes) {
                found.add(new Found(each.address(), step));
                lastSynchronization = step;
            } else if (lastSynchronization != null && each.length() >= Short.BYTES) {
                Step after = new Step(PlaceName.AFTER + lastSynchronization.text, true);
                found.add(new Found(each.address(), after));
                lastSynchronization = null;
            } else if (step != null) {
                found.add(new Found(each.address(), step));
            }
        }
        return found;
    }

    private Optional<Step> findStep(Instruction instruction) {
        return switch (instruction.kind()) {
            case CALL -> stepOfCall(symbols.nameAt(instruction.target()));
            case CALL_VIA_SLOT -> stepOfCall(symbols.nameInSlot(instruction.target()));
            case ATOMIC -> Optional.of(ATOMIC);
            case STORE -> Optional.of(STORE);
            case JUMP_VIA_SLOT, EXIT, OTHER -> Optional.empty();
        };
    }

    private Optional<Step> stepOfCall(String callee) {
        return Optional.ofNullable(
                calls.computeIfAbsent(
                        callee,
                        name ->
                                GENERATED_CALLS.matcher(name).lookingAt()
                                        ? null
                                        : Step.of((PlaceName.CALL + " " + name).strip())));
    }
}
