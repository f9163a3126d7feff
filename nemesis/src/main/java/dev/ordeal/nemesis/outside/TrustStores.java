package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Adds a certificate to the trust stores that programs read. Variables such as `SSL_CERT_FILE` would not do: many libraries and SDKs
/// bring their own bundle and ignore them, and they would hide the user's own authorities.
public final class TrustStores {
    /// Node.js has its roots compiled in, so it needs this variable.
    public static final String NODE_VARIABLE = "NODE_EXTRA_CA_CERTS";

    /// The variables in which users name their own bundles.
    public static final List<String> VARIABLES =
            List.of(
                    NODE_VARIABLE,
                    "SSL_CERT_FILE",
                    "REQUESTS_CA_BUNDLE",
                    "CURL_CA_BUNDLE",
                    "AWS_CA_BUNDLE");

    /// These have the certificate even in an image that lacks them.
    private static final Set<String> SYSTEM_BUNDLES =
            Set.of(
                    CertificateAuthority.FILE,
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/ssl/cert.pem",
                    "/usr/lib/ssl/cert.pem");

    /// A file with so many certificates is a bundle of roots, and not the chain of a server.
    private static final int MIN_ROOTS = 10;

    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";

    private final Certificate certificate;
    private final String pem;
    private final Set<String> userBundles = new TreeSet<>();

    public TrustStores(Certificate certificate) throws GeneralSecurityException {
        this.certificate = certificate;
        pem =
                BEGIN
                        + "\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'})
                                .encodeToString(certificate.getEncoded())
                        + "\n-----END CERTIFICATE-----\n";
    }

    /// Takes the value of one of the [#VARIABLES], which may be relative or empty.
    public void addUserBundle(String path) {
        if (!path.isEmpty()) {
            userBundles.add(path.startsWith("/") ? path : "/" + path);
        }
    }

    /// How the content of a file changes; null if its name shows that it is no trust store.
    public @Nullable UnaryOperator<byte[]> amendment(String path) {
        if (SYSTEM_BUNDLES.contains(path)) {
            return content -> addToBundle(content, 0);
        }
        if (userBundles.stream().anyMatch(path::endsWith)) {
            return content -> addToBundle(content, 1);
        }
        if (path.endsWith(".pem") || path.endsWith(".crt")) {
            return content -> addToBundle(content, MIN_ROOTS);
        }
        return path.endsWith("cacerts") ? this::addToKeyStore : null;
    }

    private byte[] addToBundle(byte[] content, int minCertificates) {
        String text = new String(content, ISO_8859_1);
        if (text.contains(pem)
                || text.split(BEGIN, minCertificates + 1).length <= minCertificates) {
            return content;
        }
        return (text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + pem)
                .getBytes(ISO_8859_1);
    }

    /// Reads JKS or PKCS12. It writes PKCS12 without a password, which has neither dates nor salts and so is the same in each run.
    private byte[] addToKeyStore(byte[] content) {
        try {
            KeyStore original = KeyStore.getInstance("PKCS12");
            original.load(new ByteArrayInputStream(content), null);
            if (original.size() == 0) {
                original.load(new ByteArrayInputStream(content), "changeit".toCharArray());
            }
            KeyStore amended = KeyStore.getInstance("PKCS12");
            amended.load(null, null);
            for (String alias : new TreeSet<>(Collections.list(original.aliases()))) {
                if (!original.isCertificateEntry(alias)) {
                    return content; // Its private keys would be lost.
                }
                amended.setCertificateEntry(alias, original.getCertificate(alias));
            }
            amended.setCertificateEntry("ordeal", certificate);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            amended.store(bytes, null);
            return bytes.toByteArray();
        } catch (IOException | GeneralSecurityException e) {
            return content; // If a program relies on it, the run reports the failed handshakes.
        }
    }
}
