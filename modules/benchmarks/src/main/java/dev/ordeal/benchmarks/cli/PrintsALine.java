package dev.ordeal.benchmarks.cli;

/// Prints one line. [StartBench] compares the start of Ordeal with this smallest of programs.
final class PrintsALine {
    private PrintsALine() {}

    public static void main(String[] arguments) {
        System.out.println("a line");
    }
}
