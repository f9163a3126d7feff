/// The search of `ordeal explore`. [Search] is pure: it draws plans, and learns from what they showed. [Exploration] carries them out, and
/// hands each violation to an [Inquest].
@NullMarked
package dev.ordeal.workloads.explore;

import org.jspecify.annotations.NullMarked;
