/// An application's side of a violation: the requests that touched the damaged data, and the calls between its services.
/// Start reading at [dev.ordeal.results.report.requests.RequestLanes].
@NullMarked
package dev.ordeal.results.report.requests;

import org.jspecify.annotations.NullMarked;
