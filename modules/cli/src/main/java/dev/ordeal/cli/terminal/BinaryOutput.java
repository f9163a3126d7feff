package dev.ordeal.cli.terminal;

import java.io.PrintStream;

/// The root of the commands gives them the standard output for bytes that need not be text. The writers of picocli take only characters.
public interface BinaryOutput {
    PrintStream binaryOutput();
}
