/// Shares the tries of an application between the serial check, episodes and crowds. Start reading at [ApplicationPlanner].
@NullMarked
package dev.ordeal.search.application.planner;

import org.jspecify.annotations.NullMarked;
