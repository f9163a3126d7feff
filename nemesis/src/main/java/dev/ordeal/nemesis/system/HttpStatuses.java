package dev.ordeal.nemesis.system;

/// A system whose clients may count the HTTP statuses 401, 403 and 404 as regular answers. A load that gets no others has tested nothing.
public interface HttpStatuses {
    /// The number of operations so far that were done or refused with one of these statuses.
    long turnedAway();
}
