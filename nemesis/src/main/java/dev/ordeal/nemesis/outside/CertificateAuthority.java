package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.util.Collection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1UTCTime;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// The certificate authority of one run, and the certificate that it issues for the stubs. All keys follow from the seed, so that the run
/// repeats. They protect nothing, and must never be trusted outside the simulation.
public final class CertificateAuthority {
    /// Where programs find its certificate.
    public static final String FILE = "/dev/ordeal/ca.pem";

    private static final String NAME = "CN=Ordeal test authority";

    /// Wide enough for every clock fault.
    private static final String NOT_BEFORE = "000101000000Z";

    private static final String NOT_AFTER = "491231000000Z";

    /// The JDK issues no TLS 1.3 tickets for sessions that last more than a week.
    private static final int SESSION_SECONDS = 8 * 24 * 3600;

    private final SecureRandom random;
    private final KeyPair keys;
    private final Certificate certificate;
    private final KeyManagerFactory serverKeys = KeyManagerFactory.getInstance("SunX509");

    /// To be called outside of the simulation.
    public CertificateAuthority(long seed, Collection<String> hosts)
            throws GeneralSecurityException, IOException {
        // Seeded before its first use, this generator takes no entropy from the system.
        random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(Long.toString(seed).getBytes(UTF_8));
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), random);
        keys = generator.generateKeyPair();
        ExtensionsGenerator ofAuthority = new ExtensionsGenerator();
        ofAuthority.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        ofAuthority.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        certificate = issue(NAME, keys, ofAuthority);

        KeyPair server = generator.generateKeyPair();
        Certificate[] chain = {issue("CN=Ordeal stub", server, serverExtensions(hosts))};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("stub", server.getPrivate(), new char[0], chain);
        serverKeys.init(store, new char[0]);
    }

    private static ExtensionsGenerator serverExtensions(Collection<String> hosts)
            throws IOException {
        GeneralName[] names =
                hosts.stream()
                        .map(host -> new GeneralName(GeneralName.dNSName, host))
                        .toArray(GeneralName[]::new);
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        extensions.addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        return extensions;
    }

    private Certificate issue(String subject, KeyPair subjectKeys, ExtensionsGenerator extensions)
            throws GeneralSecurityException, IOException {
        // Python 3.13 verifies strictly, and requires both.
        extensions.addExtension(
                Extension.subjectKeyIdentifier,
                false,
                new SubjectKeyIdentifier(keyId(subjectKeys)));
        extensions.addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId(keys)));
        AlgorithmIdentifier algorithm =
                new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(64, random).setBit(64)));
        fields.setSignature(algorithm);
        fields.setIssuer(new X500Name(NAME));
        fields.setSubject(new X500Name(subject));
        fields.setStartDate(new ASN1UTCTime(NOT_BEFORE));
        fields.setEndDate(new ASN1UTCTime(NOT_AFTER));
        fields.setSubjectPublicKeyInfo(
                SubjectPublicKeyInfo.getInstance(subjectKeys.getPublic().getEncoded()));
        fields.setExtensions(extensions.generate());
        TBSCertificate unsigned = fields.generateTBSCertificate();
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(keys.getPrivate(), random);
        signer.update(unsigned.getEncoded(ASN1Encoding.DER));
        ASN1Encodable[] signed = {unsigned, algorithm, new DERBitString(signer.sign())};
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(
                                new DERSequence(signed).getEncoded(ASN1Encoding.DER)));
    }

    private static byte[] keyId(KeyPair keys) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-1").digest(keys.getPublic().getEncoded());
    }

    public Certificate certificate() {
        return certificate;
    }

    /// A context that issues no session tickets, because they contain the real time. To be called in the stub's simulated process, which has
    /// its own system properties and random numbers.
    public SSLContext newServerContext() throws GeneralSecurityException {
        System.setProperty("jdk.tls.server.enableSessionTicketExtension", "false");
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(serverKeys.getKeyManagers(), new TrustManager[0], new SecureRandom());
        context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
        return context;
    }
}
