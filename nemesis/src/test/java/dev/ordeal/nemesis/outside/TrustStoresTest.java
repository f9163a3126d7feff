package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TrustStoresTest {
    private static Certificate authority(long seed) throws Exception {
        return new CertificateAuthority(seed, List.of("pay.example")).certificate();
    }

    private static byte[] read(TrustStores stores, String path, byte[] content) {
        return Objects.requireNonNull(stores.amendment(path)).apply(content);
    }

    @Test
    void theSeedDecidesTheAuthority() throws Exception {
        assertThat(authority(1)).isEqualTo(authority(1)).isNotEqualTo(authority(2));
    }

    @Test
    void bundlesGetTheAuthorityAndOtherCertificateFilesDoNot() throws Exception {
        TrustStores stores = new TrustStores(authority(1));
        byte[] ours = read(stores, "/etc/ssl/cert.pem", new byte[0]);
        byte[] single = read(new TrustStores(authority(2)), CertificateAuthority.FILE, new byte[0]);
        byte[] roots = new String(single, UTF_8).repeat(10).getBytes(UTF_8);

        assertThat(
                        CertificateFactory.getInstance("X.509")
                                .generateCertificate(new ByteArrayInputStream(ours)))
                .isEqualTo(authority(1));
        assertThat(read(stores, "/venv/certifi/cacert.pem", roots))
                .startsWith(roots)
                .endsWith(ours);
        assertThat(read(stores, "/app/own.pem", single)).isEqualTo(single);
        assertThat(read(stores, "/app/missing.pem", new byte[0])).isEmpty();
        stores.addUserBundle("own.pem");
        assertThat(read(stores, "/app/own.pem", single)).startsWith(single).endsWith(ours);
    }

    @Test
    void aJvmKeepsItsOwnAuthorities() throws Exception {
        TrustStores stores = new TrustStores(authority(1));
        for (String type : List.of("JKS", "PKCS12")) {
            KeyStore store = KeyStore.getInstance(type);
            store.load(null, null);
            store.setCertificateEntry("own", authority(2));
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            store.store(file, "changeit".toCharArray());

            byte[] amended = read(stores, "/jdk/lib/security/cacerts", file.toByteArray());

            assertThat(amended).isEqualTo(read(stores, "/etc/cacerts", file.toByteArray()));
            store.load(new ByteArrayInputStream(amended), null);
            assertThat(store.getCertificate("own")).isEqualTo(authority(2));
            assertThat(store.getCertificate("ordeal")).isEqualTo(authority(1));
        }
    }
}
