/// How the search plans the tries of an application: a [Grid] of services, events and faults, which [EpisodeDesigns] turns into plans with
/// the durations of a [TimeScale]. All of it is pure.
@NullMarked
package dev.ordeal.search.application;

import org.jspecify.annotations.NullMarked;
