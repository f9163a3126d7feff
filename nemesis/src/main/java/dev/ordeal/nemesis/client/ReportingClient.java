package dev.ordeal.nemesis.client;

import java.time.Duration;

/// A client that also tells the history how the application responded.
public interface ReportingClient extends Client {
    Completion invoke(Operation operation, Duration timeout, ResponseLog log) throws Exception;

    @Override
    default Completion invoke(Operation operation, Duration timeout) throws Exception {
        return invoke(operation, timeout, new ResponseLog());
    }
}
