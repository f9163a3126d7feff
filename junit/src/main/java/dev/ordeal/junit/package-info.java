/// Ordeals in JUnit tests: assertions about histories, recorded clients, and tests of whole systems. docs/your-tests.md has examples.
/// Start reading at [dev.ordeal.junit.OrdealTest].
///
/// A `SystemOrdeal` collects what a plan can store (`RunOptions`), and what it cannot (`TestParts`). `SystemOverlay` lays the latter
/// over the system, as a proxy with that system's facets and the facet `JavaTest`. A plan names this system after the test method
/// (`SystemName`). `Instances` resolves the name: to the running test, or in any other process through `TestRecall`, which calls the
/// method up to its `run()`. `SystemStart` decides whether an invocation runs, searches, replays or retests, and `SystemRun` does that
/// with the classes behind the commands. In the other direction, `TestListing` and `WrittenRun` tell the command line which tests there
/// are, and how to run each as it is written.
@NullMarked
package dev.ordeal.junit;

import org.jspecify.annotations.NullMarked;
