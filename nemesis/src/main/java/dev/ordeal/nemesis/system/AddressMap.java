package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/// The file that tells clients on this machine where they reach the addresses that the nodes advertise. Each line has both, as in
/// `10.0.0.1:27017 127.0.0.1:20002`. A cluster whose nodes are reached directly has none. `redirect.c` reads it too.
public record AddressMap(Path file) {
    /// The variable that gives a client program the path of the file.
    public static final String VARIABLE = "ORDEAL_ADDRESSES";

    /// Returns the map of a run, given the directory that contains the directories of its nodes.
    public static AddressMap in(Path nodes) {
        return new AddressMap(nodes.resolve("addresses").toAbsolutePath());
    }

    /// Formats the lines for these reachable addresses, which are given by their advertised ones.
    public static String format(Map<Address, Address> reachable) {
        return reachable.entrySet().stream()
                .map(route -> route.getKey() + " " + route.getValue() + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    /// Returns where an address is reached: itself, unless the file lists it.
    Address findReachable(Address advertised) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith(advertised + " "))
                    .map(line -> line.split("[ :]", -1))
                    .map(fields -> new Address(fields[2], Integer.parseInt(fields[3])))
                    .findFirst()
                    .orElse(advertised);
        } catch (NoSuchFileException reachedDirectly) {
            return advertised;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
