package guzheng.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.gm.GMObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;

/** Makes signing keys, and the public lines under which a bank or court registers them. */
public final class Keys {
  private static final ECNamedDomainParameters SM2 =
      ECNamedDomainParameters.lookup(GMObjectIdentifiers.sm2p256v1);
  private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");

  private Keys() {}

  /**
   * Writes a key of the suite "gm" or "intl" to a new file that only its owner can read, and
   * returns its public line.
   *
   * @throws java.nio.file.FileAlreadyExistsException rather than overwrite anything
   */
  public static String generate(Path keyFile, String name, String suite) throws IOException {
    byte[] der = newKey(suite).getEncoded();
    String line = encodePublicLine(der, name);
    String pem = "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
        + "\n-----END PRIVATE KEY-----\n";
    FileChannel file = create(keyFile);
    try (file) {
      Channels.newOutputStream(file).write(pem.getBytes(US_ASCII));
      file.force(true);
    } catch (IOException e) {
      Files.delete(keyFile);
      throw e;
    }
    return line;
  }

  /** Returns the public line of an existing private key. */
  public static String publicLine(Path keyFile, String name) throws IOException {
    return encodePublicLine(Pem.privateKey(keyFile), name);
  }

  private static PrivateKeyInfo newKey(String suite) throws IOException {
    var random = new SecureRandom();
    if (suite.equals("intl")) {
      // The factory would append the public key, and OpenSSL 3.0 cannot read that form.
      byte[] seed = new Ed25519PrivateKeyParameters(random).getEncoded();
      return new PrivateKeyInfo(new AlgorithmIdentifier(ED25519), new DEROctetString(seed));
    }
    if (!suite.equals("gm")) {
      throw new IllegalArgumentException("the suite must be gm or intl");
    }
    var generator = new ECKeyPairGenerator();
    generator.init(new ECKeyGenerationParameters(SM2, random));
    return PrivateKeyInfoFactory.createPrivateKeyInfo(generator.generateKeyPair().getPrivate());
  }

  private static String encodePublicLine(byte[] der, String name) throws IOException {
    if (!name.matches("[A-Za-z0-9._-]{1,128}")) {
      throw new IllegalArgumentException(
          "the name must be 1 to 128 letters, digits, dots, hyphens or underscores");
    }
    return switch (PrivateKeyFactory.createKey(der)) {
      case Ed25519PrivateKeyParameters key ->
          HttpKey.ed25519Line(name, key.generatePublicKey().getEncoded());
      case ECPrivateKeyParameters key when SM2.equals(key.getParameters()) ->
          HttpKey.sm2Line(name, SM2.getG().multiply(key.getD()).getEncoded(false));
      default -> throw new IllegalArgumentException(
          "the file holds no unencrypted SM2 or Ed25519 private key");
    };
  }

  /** On Windows the file inherits the permissions of its folder. */
  private static FileChannel create(Path file) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return FileChannel.open(file, CREATE_NEW, WRITE);
    }
    return FileChannel.open(file, Set.of(CREATE_NEW, WRITE),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }
}
