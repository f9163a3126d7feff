package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.workloads.plan.PackedValues;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Some consecutive events of an [EventList], encoded as bytes. It writes them to the log that it is given.
record EventBlock(PackedValues values) implements Consumer<HistoryLog> {

    /// The method of [HistoryLog] that an event calls.
    private enum Kind {
        INVOKE,
        RESPONDED,
        OK,
        MISMATCH,
        FAIL,
        INFO
    }

    static EventBlock pack(List<Consumer<HistoryLog>> events) {
        Packer packer = new Packer();
        events.forEach(event -> event.accept(packer));
        return new EventBlock(packer.out.finish());
    }

    @Override
    public void accept(HistoryLog log) {
        PackedValues.Reader in = values.reader();
        long nanos = 0;
        while (in.hasNext()) {
            Object first = in.readObject();
            if (first instanceof Kind kind) {
                nanos += in.readNumber();
                unpack(kind, nanos, in.readNumber(), in, log);
            } else {
                log.nemesis((NemesisEvent) first);
            }
        }
    }

    private static void unpack(
            Kind kind, long nanos, long process, PackedValues.Reader in, HistoryLog log) {
        if (kind == Kind.RESPONDED) {
            log.responded(nanos, process, (Responses) in.readObject());
            return;
        }
        String f = (String) in.readObject();
        Object key = in.readValue();
        switch (kind) {
            case INVOKE ->
                    log.invoke(
                            nanos,
                            process,
                            f,
                            key,
                            readResult(in),
                            (String) in.readValue(),
                            (String) in.readValue(),
                            in.readNumber());
            case OK -> log.ok(nanos, process, f, key, readResult(in), in.readNumber() - 1);
            case MISMATCH -> log.mismatch(nanos, process, f, key, in.readNumber() - 1);
            case FAIL -> log.fail(nanos, process, f, key, (String) in.readObject());
            case INFO -> log.info(nanos, process, f, key, (String) in.readObject());
            case RESPONDED -> throw new IllegalStateException("it has no operation");
        }
    }

    private static Result readResult(PackedValues.Reader in) {
        return in.readNumber() == 0 ? new Result.Unknown() : new Result.Value(in.readValue());
    }

    /// Encodes the events that are written to it. It adds 1 to each version, because the frequent -1 would take ten bytes.
    private static final class Packer implements HistoryLog {
        private final PackedValues.Writer out = new PackedValues.Writer();
        private long previousNanos;

        @Override
        public void invoke(
                long nanos,
                long process,
                String f,
                @Nullable Object key,
                Result argument,
                @Nullable String node,
                @Nullable String session,
                long sequence) {
            writeOperation(Kind.INVOKE, nanos, process, f, key);
            writeResult(argument);
            out.writeValue(node);
            out.writeValue(session);
            out.writeNumber(sequence);
        }

        @Override
        public void responded(long nanos, long process, Responses responses) {
            writeHeader(Kind.RESPONDED, nanos, process);
            out.writeObject(responses);
        }

        @Override
        public void ok(
                long nanos,
                long process,
                String f,
                @Nullable Object key,
                Result result,
                long version) {
            writeOperation(Kind.OK, nanos, process, f, key);
            writeResult(result);
            out.writeNumber(version + 1);
        }

        @Override
        public void mismatch(
                long nanos, long process, String f, @Nullable Object key, long version) {
            writeOperation(Kind.MISMATCH, nanos, process, f, key);
            out.writeNumber(version + 1);
        }

        @Override
        public void fail(long nanos, long process, String f, @Nullable Object key, String error) {
            writeOperation(Kind.FAIL, nanos, process, f, key);
            out.writeObject(error);
        }

        @Override
        public void info(long nanos, long process, String f, @Nullable Object key, String error) {
            writeOperation(Kind.INFO, nanos, process, f, key);
            out.writeObject(error);
        }

        @Override
        public void nemesis(NemesisEvent event) {
            out.writeObject(event);
        }

        private void writeOperation(
                Kind kind, long nanos, long process, String f, @Nullable Object key) {
            writeHeader(kind, nanos, process);
            out.writeObject(f);
            out.writeValue(key);
        }

        private void writeHeader(Kind kind, long nanos, long process) {
            out.writeObject(kind);
            out.writeNumber(nanos - previousNanos);
            previousNanos = nanos;
            out.writeNumber(process);
        }

        private void writeResult(Result result) {
            out.writeNumber(result instanceof Result.Value ? 1 : 0);
            if (result instanceof Result.Value(var value)) {
                out.writeValue(value);
            }
        }
    }
}
