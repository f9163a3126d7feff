package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.List;
import java.util.function.UnaryOperator;

/// A device of the machine's [dev.ordeal.virtual.world.Equipment]. An answer is read whole or not at all.
public final class Device extends FileDescription {
    private static final byte[] NOTHING = {};

    private final UnaryOperator<byte[]> answers;
    private byte[] answer = NOTHING;

    public Device(UnaryOperator<byte[]> answers) {
        this.answers = answers;
    }

    @Override
    public int ready() {
        return POLLIN | POLLOUT;
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        byte[] question = memory.gather(from);
        answer = answers.apply(question);
        return Result.of(question.length);
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        byte[] given = answer.length <= Memory.size(to) ? answer : NOTHING;
        answer = NOTHING;
        memory.scatter(to, given);
        return Result.of(given.length);
    }
}
