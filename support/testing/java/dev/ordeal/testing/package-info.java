/// What the build adds to the tests of every module. Its JUnit extensions see to it that no test hangs or leaves a process behind.
@NullMarked
package dev.ordeal.testing;

import org.jspecify.annotations.NullMarked;
