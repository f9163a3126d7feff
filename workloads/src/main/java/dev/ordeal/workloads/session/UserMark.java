package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.UserFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Marks what this user has written on this machine, by a key that only this user can read.
final class UserMark {
    private static final String ALGORITHM = "HmacSHA256";

    private UserMark() {}

    static String of(byte[] content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key(), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(content));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    /// Empty if there is no place for the key.
    static String ofOrNone(String text) {
        try {
            return of(text.getBytes(StandardCharsets.UTF_8));
        } catch (ClusterException e) {
            return "";
        }
    }

    private static byte[] key() {
        Path file = UserFolder.cache().resolve("ordeal").resolve("key");
        try {
            if (!Files.exists(file)) {
                create(file);
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot read or write %s (%s): make it writable".formatted(file, e), e);
        }
    }

    /// A link appears with its whole content, and only for the first of several runs.
    private static void create(Path file) throws IOException {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        Files.createDirectories(file.getParent());
        // Nobody else can read a temporary file.
        Path written = Files.write(Files.createTempFile(file.getParent(), "key", ""), key);
        try {
            Files.createLink(file, written);
        } catch (FileAlreadyExistsException e) {
            // Another run was faster.
        } finally {
            Files.delete(written);
        }
    }
}
