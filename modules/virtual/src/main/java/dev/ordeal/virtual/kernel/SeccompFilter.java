package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Mman.MAP_ANONYMOUS;
import static dev.ordeal.virtual.kernel.abi.Mman.MAP_SHARED;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_EXEC;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_WRITE;
import static dev.ordeal.virtual.kernel.abi.Seccomp.AUDIT_ARCH_AARCH64;
import static dev.ordeal.virtual.kernel.abi.Seccomp.AUDIT_ARCH_X86_64;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_ABS;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_JEQ;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_JMP;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_JSET;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_K;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_LD;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_RET;
import static dev.ordeal.virtual.kernel.abi.Seccomp.BPF_W;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_RET_ALLOW;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_RET_ERRNO;
import static dev.ordeal.virtual.kernel.abi.Seccomp.SECCOMP_RET_USER_NOTIF;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.Structs.SeccompData;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.function.Function;

/// Writes the BPF program that the launcher installs: it hands each call to the supervisor, unless the [SystemCallTable] says otherwise.
final class SeccompFilter {
    private final ByteBuffer code = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);

    private SeccompFilter() {}

    /// An array of `struct sock_filter`, in hexadecimal.
    static String of(Function<SystemCall, Row.Treatment> treatments) {
        SeccompFilter filter = new SeccompFilter();
        filter.write(treatments);
        return HexFormat.of().formatHex(filter.code.array(), 0, filter.code.position());
    }

    private void write(Function<SystemCall, Row.Treatment> treatments) {
        // The calls of a 32-bit program have other numbers.
        load(SeccompData.ARCH);
        jump(BPF_JEQ, Architecture.pick(AUDIT_ARCH_X86_64, AUDIT_ARCH_AARCH64), 1, 0);
        ret(SECCOMP_RET_ERRNO | ENOSYS.number);

        load(SeccompData.NR);
        mmap();
        mprotect(SystemCall.MPROTECT);
        mprotect(SystemCall.PKEY_MPROTECT);
        for (SystemCall call : SystemCall.values()) {
            Row.Treatment treatment = treatments.apply(call);
            if (call.exists() && treatment instanceof Row.NotIntercepted) {
                returnIf(BPF_JEQ, call.number, SECCOMP_RET_ALLOW);
            } else if (call.exists() && treatment instanceof Row.RefusedByFilter refused) {
                returnIf(BPF_JEQ, call.number, SECCOMP_RET_ERRNO | refused.errno().number);
            }
        }
        ret(SECCOMP_RET_USER_NOTIF);
    }

    /// Only files matter: a shared one can be written to, and code may read the CPU's counter.
    private void mmap() {
        jump(BPF_JEQ, SystemCall.MMAP.number, 0, 9);
        loadArgument(3);
        returnIf(BPF_JSET, MAP_ANONYMOUS, SECCOMP_RET_ALLOW);
        returnIf(BPF_JSET, MAP_SHARED, SECCOMP_RET_USER_NOTIF);
        notifyOnlyOf(PROT_EXEC);
    }

    /// Memory that becomes writable may be a file.
    private void mprotect(SystemCall call) {
        jump(BPF_JEQ, call.number, 0, 4);
        notifyOnlyOf(PROT_WRITE);
    }

    private void notifyOnlyOf(int prot) {
        loadArgument(2);
        returnIf(BPF_JSET, prot, SECCOMP_RET_USER_NOTIF);
        ret(SECCOMP_RET_ALLOW);
    }

    private void returnIf(int test, int operand, int action) {
        jump(test, operand, 0, 1);
        ret(action);
    }

    private void loadArgument(int index) {
        load(SeccompData.ARGS + Long.BYTES * index);
    }

    private void load(int offset) {
        instruction(BPF_LD | BPF_W | BPF_ABS, 0, 0, offset);
    }

    private void jump(int test, int operand, int skipIfTrue, int skipIfFalse) {
        instruction(BPF_JMP | test | BPF_K, skipIfTrue, skipIfFalse, operand);
    }

    private void ret(int action) {
        instruction(BPF_RET | BPF_K, 0, 0, action);
    }

    private void instruction(int opcode, int jt, int jf, int k) {
        code.putShort((short) opcode).put((byte) jt).put((byte) jf).putInt(k);
    }
}
