package dev.ordeal.workloads.workload;

import dev.ordeal.nemesis.system.OwnLoad;
import java.util.random.RandomGenerator;

/// Draws the texts of described operations. They have nothing that a correct program may trim, escape or normalize.
final class RandomText {
    private static final int[] ASCII = "abcdefghijklmnopqrstuvwxyz".codePoints().toArray();

    /// Characters of one to four bytes in UTF-8.
    private static final int[] UNICODE = "abcdéüжλ€日本語😀🚀".codePoints().toArray();

    private RandomText() {}

    /// The length is log-uniform.
    static String draw(OwnLoad.Drawn.Text kind, RandomGenerator random) {
        double exponent =
                random.nextDouble(
                        StrictMath.log(kind.shortest() + 1), StrictMath.log(kind.longest() + 2));
        int length =
                Math.clamp((long) StrictMath.exp(exponent) - 1, kind.shortest(), kind.longest());
        int[] alphabet = kind.isAscii() ? ASCII : UNICODE;
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.appendCodePoint(alphabet[random.nextInt(alphabet.length)]);
        }
        return text.toString();
    }
}
