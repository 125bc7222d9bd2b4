package guzheng.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.security.SignatureException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Verifies signed callbacks. */
public final class Callbacks {
  private static final int CLOCK_SKEW_S = 300;
  private static final Set<String> COVERED = Set.of("@method", "@target-uri", "content-digest",
      "content-type", "webhook-id", "webhook-timestamp");
  private static final Pattern INPUT = Pattern.compile("([^=]+)=(\\(([^)]*)\\);.*)");
  private static final Pattern VALUE = Pattern.compile("([^=]+)=:([A-Za-z0-9+/]{86}==):");
  private static final Pattern CREATED = Pattern.compile(";created=([0-9]{1,15})(;|$)");

  private Callbacks() {}

  /**
   * Returns the event that one of these keys sent to the registered URL.
   *
   * @throws SignatureException with the code of the rule that failed as its message
   */
  public static JsonObject verify(List<String> vkeys, String url, Map<String, String> headers,
      byte[] body) throws SignatureException {
    var given = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    given.putAll(headers);
    given.putAll(Map.of("@method", "POST", "@target-uri", url));
    var input = INPUT.matcher(given.getOrDefault("signature-input", ""));
    var value = VALUE.matcher(given.getOrDefault("signature", ""));
    require(input.matches() && value.matches() && input.group(1).equals(value.group(1)),
        "signature_form");
    var covered = new LinkedHashMap<String, String>();
    for (String name : input.group(3).replace("\"", "").split(" ")) {
      covered.put(name, given.get(name));
    }
    require(covered.keySet().equals(COVERED) && !covered.containsValue(null), "signature_coverage");
    String parameters = input.group(2);
    HttpKey key = vkeys.stream().map(HttpKey::new)
        .filter(one -> parameters.contains(";keyid=\"" + one.id + "\"")).findFirst()
        .orElseThrow(() -> new SignatureException("key_unknown"));
    var created = CREATED.matcher(parameters);
    long now = Instant.now().getEpochSecond();
    require(created.find() && Math.abs(now - Long.parseLong(created.group(1))) <= CLOCK_SKEW_S,
        "signature_time");
    byte[] signature = Base64.getDecoder().decode(value.group(2));
    require(key.verifies(Signer.base(covered, parameters), signature), "signature_wrong");
    require(key.contentDigest(body).equals(given.get("content-digest")), "content_digest");
    return JsonParser.parseString(new String(body, StandardCharsets.UTF_8)).getAsJsonObject();
  }

  private static void require(boolean holds, String code) throws SignatureException {
    if (!holds) {
      throw new SignatureException(code);
    }
  }
}
