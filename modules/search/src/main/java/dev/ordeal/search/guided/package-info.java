/// The guided search of `ordeal explore`. [GuidedPlans] is pure: it draws plans, and learns from what they showed. [Exploration] runs them,
/// and hands each violation to a triage.
@NullMarked
package dev.ordeal.search.guided;

import org.jspecify.annotations.NullMarked;
