package guzheng.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.util.PrivateKeyFactory;

/** Signs requests by Guzheng's profile of RFC 9421. Threads can share it. */
public final class Signer {
  private final HttpKey publicKey;
  private final CipherParameters privateKey;

  /** Takes the file that {@code guzheng keygen --purpose http} wrote and the line it printed. */
  public Signer(Path keyFile, String vkey) throws IOException {
    publicKey = new HttpKey(vkey);
    privateKey = PrivateKeyFactory.createKey(Pem.privateKey(keyFile));
    if (!publicKey.verifies(new byte[1], sign(new byte[1]))) {
      throw new IllegalArgumentException("the private key and the public key are not a pair");
    }
  }

  /** Returns the headers for one attempt. The body is null for a GET. */
  public Map<String, String> headers(String method, String url, byte[] body, String mediaType) {
    var fields = new LinkedHashMap<>(Map.of("@method", method));
    fields.put("@target-uri", url);
    if (body != null) {
      fields.put("content-digest", publicKey.contentDigest(body));
      fields.put("content-type", mediaType);
    }
    String parameters = String.format("(\"%s\");created=%s;nonce=\"%s\";keyid=\"%s\"",
        String.join("\" \"", fields.keySet()), Instant.now().getEpochSecond(), UUID.randomUUID(),
        publicKey.id);
    String signature = Base64.getEncoder().encodeToString(sign(base(fields, parameters)));
    fields.put("signature", "sig=:" + signature + ":");
    fields.put("signature-input", "sig=" + parameters);
    fields.keySet().removeIf(name -> name.startsWith("@"));
    return fields;
  }

  static byte[] base(Map<String, String> components, String parameters) {
    var text = new StringBuilder();
    components.forEach((name, value) -> text.append("\"" + name + "\": " + value + "\n"));
    return (text + "\"@signature-params\": " + parameters).getBytes(UTF_8);
  }

  private byte[] sign(byte[] message) {
    try {
      var algorithm = publicKey.algorithm();
      algorithm.init(true, privateKey);
      algorithm.update(message, 0, message.length);
      return algorithm.generateSignature();
    } catch (CryptoException | ClassCastException e) {
      throw new IllegalArgumentException("the private key is not of the public key's type", e);
    }
  }
}
