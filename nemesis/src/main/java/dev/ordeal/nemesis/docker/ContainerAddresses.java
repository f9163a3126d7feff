package dev.ordeal.nemesis.docker;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// All addresses of a container on the networks of its peers. The engine knows only those that it has assigned. The
/// helper also sees link-local ones, and those that the node has added.
record ContainerAddresses(List<Entry> entries) {
    static final ContainerAddresses NONE = new ContainerAddresses(List.of());

    /// @param address its bytes in hexadecimal, as the helper takes them
    /// @param device the index of the container's device on that network; 0 until the helper has told it
    record Entry(String network, String address, int device) {
        boolean isLinkLocal() {
            return address.length() == 32 && address.startsWith("fe80");
        }

        boolean hasSameAddress(Entry other) {
            return network.equals(other.network) && address.equals(other.address);
        }
    }

    /// An address as a sender uses it.
    ///
    /// @param scope the sender's device for a link-local address; otherwise 0
    record Destination(String address, int scope) {
        String asArguments() {
            return address + " " + scope;
        }
    }

    /// The addresses that the engine has assigned, by network.
    static ContainerAddresses assigned(Map<String, String> addresses) throws UnknownHostException {
        List<Entry> entries = new ArrayList<>();
        for (Map.Entry<String, String> address : addresses.entrySet()) {
            byte[] bytes = InetAddress.getByName(address.getValue()).getAddress();
            entries.add(new Entry(address.getKey(), HexFormat.of().formatHex(bytes), 0));
        }
        return new ContainerAddresses(List.copyOf(entries));
    }

    /// Replaces the addresses of each network with all that the same device has now.
    ///
    /// @param response of the helper to `addresses`
    ContainerAddresses updated(String response) {
        List<Entry> reported =
                Stream.of(response.split(" "))
                        .filter(word -> !word.isEmpty())
                        .map(word -> word.split("@", 2))
                        .map(parts -> new Entry("", parts[0], Integer.parseInt(parts[1])))
                        .toList();
        List<Entry> updated = new ArrayList<>();
        for (Entry known : firstOfEachNetwork()) {
            int device =
                    reported.stream()
                            .filter(entry -> entry.address.equals(known.address))
                            .mapToInt(Entry::device)
                            .findFirst()
                            .orElse(known.device);
            updated.add(new Entry(known.network, known.address, device));
            reported.stream()
                    .filter(entry -> entry.device == device && !entry.address.equals(known.address))
                    .forEach(entry -> updated.add(new Entry(known.network, entry.address, device)));
        }
        return new ContainerAddresses(List.copyOf(updated));
    }

    private List<Entry> firstOfEachNetwork() {
        return entries.stream()
                .map(Entry::network)
                .distinct()
                .flatMap(network -> on(network).limit(1))
                .toList();
    }

    private Stream<Entry> on(String network) {
        return entries.stream().filter(entry -> entry.network.equals(network));
    }

    ContainerAddresses without(ContainerAddresses taken) {
        return new ContainerAddresses(
                entries.stream()
                        .filter(entry -> taken.entries.stream().noneMatch(entry::hasSameAddress))
                        .toList());
    }

    /// Its addresses on the networks that it shares with a sender, beginning with one that the engine has assigned.
    List<Destination> seenFrom(ContainerAddresses sender) {
        List<Destination> destinations = new ArrayList<>();
        for (Entry own : sender.firstOfEachNetwork()) {
            on(own.network)
                    .filter(entry -> !entry.isLinkLocal() || own.device != 0)
                    .forEach(entry ->
                            destinations.add(
                                    new Destination(
                                            entry.address, entry.isLinkLocal() ? own.device : 0)));
        }
        return destinations;
    }
}
