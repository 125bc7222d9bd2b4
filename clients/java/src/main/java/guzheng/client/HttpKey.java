package guzheng.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SM3Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.util.encoders.Hex;

/** An SM2 or Ed25519 public key as {@code guzheng keygen --purpose http} prints it. */
final class HttpKey {
  private static final String SM2 = (char) 0xff + "sm2-sm3/http/v1\0";
  private static final String ED25519 = (char) 0xff + "ed25519/http/v1\0";

  final String id;
  private final boolean isSm2;
  private final CipherParameters key;

  HttpKey(String vkey) {
    String[] parts = vkey.strip().split("\\+", 3);
    String typed =
        parts.length < 3 ? "" : new String(Base64.getDecoder().decode(parts[2]), ISO_8859_1);
    isSm2 = typed.startsWith(SM2);
    if (!isSm2 && !typed.startsWith(ED25519)) {
      throw new IllegalArgumentException(
          "the public key is not the output of guzheng keygen --purpose http");
    }
    id = parts[0] + "+" + parts[1];
    byte[] raw = typed.substring(typed.indexOf(0) + 1).getBytes(ISO_8859_1);
    if (isSm2) {
      var curve = new ECDomainParameters(CustomNamedCurves.getByName("sm2p256v1"));
      key = new ECPublicKeyParameters(curve.getCurve().decodePoint(raw), curve);
    } else {
      key = new Ed25519PublicKeyParameters(raw);
    }
  }

  static String sm2Line(String name, byte[] point) {
    return line(name, SM2 + new String(point, ISO_8859_1), new SM3Digest());
  }

  static String ed25519Line(String name, byte[] raw) {
    return line(name, ED25519 + new String(raw, ISO_8859_1), new SHA256Digest());
  }

  private static String line(String name, String typed, Digest digest) {
    String id = Hex.toHexString(hash(digest, (name + "\n" + typed).getBytes(ISO_8859_1)), 0, 4);
    return name + "+" + id + "+" + Base64.getEncoder().encodeToString(typed.getBytes(ISO_8859_1));
  }

  static byte[] hash(Digest digest, byte[] content) {
    byte[] out = new byte[digest.getDigestSize()];
    digest.update(content, 0, content.length);
    digest.doFinal(out, 0);
    return out;
  }

  String contentDigest(byte[] body) {
    byte[] digest = hash(isSm2 ? new SM3Digest() : new SHA256Digest(), body);
    return (isSm2 ? "sm3=:" : "sha-256=:") + Base64.getEncoder().encodeToString(digest) + ":";
  }

  org.bouncycastle.crypto.Signer algorithm() {
    return isSm2 ? new SM2Signer(PlainDSAEncoding.INSTANCE) : new Ed25519Signer();
  }

  boolean verifies(byte[] message, byte[] signature) {
    var algorithm = algorithm();
    algorithm.init(false, key);
    algorithm.update(message, 0, message.length);
    return algorithm.verifySignature(signature);
  }
}
