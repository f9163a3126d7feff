/// The search for violations. The packages below draw the plans of `ordeal explore`.
@NullMarked
package dev.ordeal.workloads.search;

import org.jspecify.annotations.NullMarked;
