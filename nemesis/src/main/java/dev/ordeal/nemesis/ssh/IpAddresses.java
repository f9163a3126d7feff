package dev.ordeal.nemesis.ssh;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;

/// Reads IP addresses without asking a name server.
final class IpAddresses {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";

    private IpAddresses() {}

    static boolean isLiteral(String text) {
        try {
            return !toHex(text).isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /// Returns the bytes of an address in hexadecimal, as the helper takes them.
    static String toHex(String literal) {
        // In brackets, a text is only ever parsed as an address of IPv6.
        String host =
                literal.matches(BYTE + "(\\." + BYTE + "){3}") ? literal : "[" + literal + "]";
        try {
            return HexFormat.of().formatHex(InetAddress.getByName(host).getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an IP address: " + literal, e);
        }
    }
}
