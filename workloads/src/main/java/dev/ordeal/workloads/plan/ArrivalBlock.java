package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import java.util.List;

/// A block of consecutive arrivals of an [ArrivalList], encoded as bytes.
record ArrivalBlock(PackedValues values) {

    static ArrivalBlock pack(List<Arrival> arrivals) {
        PackedValues.Writer out = new PackedValues.Writer();
        long previousNanos = 0;
        for (Arrival arrival : arrivals) {
            out.writeNumber(arrival.atNanos() - previousNanos);
            previousNanos = arrival.atNanos();
            out.writeNumber(arrival.slot());
            out.writeObject(arrival.operation().f());
            out.writeValue(arrival.operation().key());
            out.writeValue(arrival.operation().argument());
            out.writeNumber(arrival.retries().size());
            for (Retry retry : arrival.retries()) {
                out.writeNumber(retry.afterNanos());
                out.writeNumber(retry.nodesOn());
            }
        }
        return new ArrivalBlock(out.finish());
    }

    Reader reader() {
        return new Reader(values.reader());
    }

    /// Decodes the arrivals of a block in their order.
    static final class Reader {
        private final PackedValues.Reader in;
        private long atNanos;

        private Reader(PackedValues.Reader in) {
            this.in = in;
        }

        boolean hasNext() {
            return in.hasNext();
        }

        Arrival next() {
            atNanos += in.readNumber();
            int slot = (int) in.readNumber();
            Operation operation =
                    new Operation(
                            (String) in.readObject(), (String) in.readValue(), in.readValue());
            Retry[] retries = new Retry[(int) in.readNumber()];
            for (int i = 0; i < retries.length; i++) {
                retries[i] = new Retry(in.readNumber(), (int) in.readNumber());
            }
            return new Arrival(atNanos, slot, operation, List.of(retries));
        }
    }
}
