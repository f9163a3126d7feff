package dev.ordeal.virtual.kernel.places;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;

import dev.ordeal.virtual.kernel.host.ElfFile;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.world.Event;
import java.nio.BufferUnderflowException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongFunction;

/// The places of one program or library, with their source lines. Each file is read once.
public final class FilePlaces {
    private static final Map<String, FilePlaces> KNOWN = new HashMap<>();
    private static final Disassembler DISASSEMBLER = Disassembler.load();

    private List<Place> places = List.of();
    private LongFunction<String> lines = address -> "";
    private final Map<String, List<Place>> byFunction;

    private FilePlaces(int process, MemoryMap.Region region) {
        try (ElfFile file = new ElfFile(process, region)) {
            Symbols symbols = new Symbols(file, DISASSEMBLER);
            places = PlaceFinder.find(file, symbols, DISASSEMBLER);
            lines = symbols.goTable == null ? readDwarfLines(file) : symbols.goTable::findLine;
        } catch (IndexOutOfBoundsException
                | IllegalArgumentException
                | BufferUnderflowException e) {
            // The program runs without these tables, so they may be damaged, or in a rare format.
            // Then it has no places, or no lines.
        }
        byFunction = places.stream().collect(groupingBy(place -> place.name().function()));
    }

    /// Returns those of the file that a process has mapped to a region.
    public static FilePlaces of(int process, MemoryMap.Region region) {
        return KNOWN.computeIfAbsent(
                region.content(process), content -> new FilePlaces(process, region));
    }

    private LongFunction<String> readDwarfLines(ElfFile file) {
        Map<Long, String> found =
                DwarfLines.find(
                        file,
                        places.stream().map(Place::address).collect(toCollection(TreeSet::new)));
        return address -> found.getOrDefault(address, "");
    }

    /// Returns the places for which a trigger waits. Its event may have [wildcards][Event#isNamed].
    public List<Place> findNamed(String event) {
        List<Place> candidates =
                Event.hasWildcard(event)
                        ? places
                        : PlaceName.parse(event)
                                .map(name -> byFunction.get(name.function()))
                                .orElse(List.of());
        return candidates.stream()
                .filter(place -> Event.matches(event, place.name().event()))
                .toList();
    }

    /// Returns `store.c:12`; empty if the file has no lines.
    public String findLine(Place place) {
        return lines.apply(place.address());
    }
}
