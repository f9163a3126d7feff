/// The annotation that keeps a public type or member out of the public API.
@NullMarked
package dev.ordeal.checker.api;

import org.jspecify.annotations.NullMarked;
