/// JUnit extensions that the build adds to the tests of every module, so that no test hangs or leaves a process behind.
@NullMarked
package dev.ordeal.testing;

import org.jspecify.annotations.NullMarked;
