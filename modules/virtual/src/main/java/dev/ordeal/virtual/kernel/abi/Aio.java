package dev.ordeal.virtual.kernel.abi;

/// Commands and flags of io_submit(2).
public final class Aio {
    public static final int IOCB_CMD_PREAD = 0;
    public static final int IOCB_CMD_PWRITE = 1;
    public static final int IOCB_FLAG_RESFD = 1;
    public static final int IOCB_CMD_FSYNC = 2;
    public static final int IOCB_CMD_FDSYNC = 3;
    public static final int IOCB_CMD_PREADV = 7;
    public static final int IOCB_CMD_PWRITEV = 8;

    private Aio() {}

    public static boolean isWrite(int opcode) {
        return opcode == IOCB_CMD_PWRITE || opcode == IOCB_CMD_PWRITEV;
    }

    public static boolean isFsync(int opcode) {
        return opcode == IOCB_CMD_FSYNC || opcode == IOCB_CMD_FDSYNC;
    }
}
