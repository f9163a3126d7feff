package dev.ordeal.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/// A test that runs once for each seed, with an [Ordeal] as its parameter. The recorded history is judged at the end.
///
/// First come the seeds of the corpus: the file `ordeal/CLASS.METHOD.seeds` among the test resources, with a seed in each line.
/// Then come seeds that failed the last time, which are kept in `target/ordeal` or `build/ordeal`. `-Dordeal.seed=7` runs only this
/// seed, and `-Dordeal.seeds=200` this number of seeds.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(OrdealExtension.class)
@ResourceLock(OrdealTest.MACHINE)
public @interface OrdealTest {
    /// The resource lock that keeps two ordeals of one JVM from running at the same time. A file lock does so between JVMs.
    String MACHINE = "dev.ordeal.machine";

    /// The number of seeds: `firstSeed`, `firstSeed + 1`, …
    int seeds() default Seeds.USUAL_COUNT;

    long firstSeed() default 1;

    /// After this number of failed seeds the rest is skipped, because they would mostly show the same.
    int failures() default 1;

    /// The model by which the history must be linearizable: `register`, `cas-register`, `counter`, `set`, `queue`, … Empty: the
    /// test calls [Ordeal#expect].
    String model() default "";

    /// Whether the seed also decides how the threads interleave. Such a test runs in virtual time, in another JVM that is started for it: a
    /// seed that fails always fails. This needs the library `ordeal-virtual` and a JDK 25 on the machine; the build may use another one.
    boolean repeatable() default false;

    /// Whether a [repeatable][#repeatable()] test fails if two threads use the same field, element or collection of your classes, at least one of
    /// them changes it, and no lock, volatile field or concurrent class orders them: also if all results are right in this run.
    boolean races() default true;

    /// The result of a test if the judge cannot decide.
    Undecided undecided() default Undecided.FAILS;

    /// The possible results of a test whose history is undecided.
    enum Undecided {
        /// The test is aborted: neither passed nor failed. The build succeeds.
        ABORTS,
        /// The test fails.
        FAILS
    }
}
