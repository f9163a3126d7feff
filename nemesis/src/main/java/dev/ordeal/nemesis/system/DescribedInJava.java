package dev.ordeal.nemesis.system;

/// Marks a system that a JUnit test describes with a `TestServer`. Advice for its user names the methods of that class, in place of
/// the keys of an `ordeal.yaml`.
public interface DescribedInJava {
    /// Returns the code with which the user of a system says whether it tolerates a fault: a call, or a line of an `ordeal.yaml`.
    static String formatTolerance(TestedSystem system, String fault, boolean isTolerated) {
        return system instanceof DescribedInJava
                ? "tolerates(\"%s\", %s)".formatted(fault, isTolerated)
                : "tolerates: {%s: %s}"
                        .formatted(fault.contains(":") ? '"' + fault + '"' : fault, isTolerated);
    }
}
