package guzheng.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.util.io.pem.PemReader;

/** Reads keys and certificates from PEM files. */
public final class Pem {
  private Pem() {}

  /** Returns a context that presents the client certificate and trusts only the given CA. */
  public static SSLContext mutualTls(Path certificate, Path key, Path ca)
      throws IOException, GeneralSecurityException {
    Certificate[] chain = certificates(certificate);
    var factory = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm());
    var secret = factory.generatePrivate(new PKCS8EncodedKeySpec(privateKey(key)));
    KeyStore own = emptyStore();
    own.setKeyEntry("client", secret, new char[0], chain);
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, new char[0]);

    KeyStore roots = emptyStore();
    for (Certificate root : certificates(ca)) {
      roots.setCertificateEntry("ca" + roots.size(), root);
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(roots);

    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  static byte[] privateKey(Path file) throws IOException {
    try (var reader = new PemReader(Files.newBufferedReader(file))) {
      var pem = reader.readPemObject();
      if (pem == null || !pem.getType().equals("PRIVATE KEY")) {
        throw new IOException(file + " is no plain PKCS#8 key: convert it with openssl pkey");
      }
      return pem.getContent();
    }
  }

  private static Certificate[] certificates(Path file)
      throws IOException, GeneralSecurityException {
    try (var in = Files.newInputStream(file)) {
      var found = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (found.isEmpty()) {
        throw new IOException(file + " holds no certificate");
      }
      return found.toArray(new Certificate[0]);
    }
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
