package dev.ordeal.virtual.protocol;

/// The decoder of one protocol for one connection. Both methods consume at most one unit, such as a packet or a line, and return false if
/// it is not complete yet. They throw an unchecked exception at bytes that they cannot follow.
interface Protocol {
    String name();

    boolean readClient(Input input);

    boolean readServer(Input input);

    default void serverClosed() {}

    static void require(boolean condition, String expected) {
        if (!condition) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }
}
