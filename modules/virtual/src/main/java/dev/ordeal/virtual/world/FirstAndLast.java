package dev.ordeal.virtual.world;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Keeps the beginning and the end of a sequence that may be too long for a record.
final class FirstAndLast<T> {
    private final int keptAtEachEnd;
    private final List<T> first = new ArrayList<>();
    private final ArrayDeque<T> last = new ArrayDeque<>();
    private long leftOut;

    FirstAndLast(int keptAtEachEnd) {
        this.keptAtEachEnd = keptAtEachEnd;
    }

    void add(T element) {
        (first.size() < keptAtEachEnd ? first : last).add(element);
        if (last.size() > keptAtEachEnd) {
            last.remove();
            leftOut++;
        }
    }

    boolean isEmpty() {
        return first.isEmpty();
    }

    void write(Writer out, Function<T, JsonLine> json) throws IOException {
        for (T element : first) {
            json.apply(element).writeTo(out);
        }
        if (leftOut > 0) {
            new JsonLine().put("leftOut", leftOut).writeTo(out);
        }
        for (T element : last) {
            json.apply(element).writeTo(out);
        }
    }
}
