package dev.ordeal.descriptions.http;

import java.io.IOException;
import java.io.InputStream;

/// A stream that needs to implement only the reading of arrays.
abstract class BulkInput extends InputStream {
    @Override
    public abstract int read(byte[] into, int offset, int length) throws IOException;

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
