/// The search of `ordeal explore`. [GuidedPlans] is pure: it draws plans, and learns from what they showed. [Exploration] carries them out, and
/// hands each violation to an [Inquest].
@NullMarked
package dev.ordeal.workloads.search.guided;

import org.jspecify.annotations.NullMarked;
