package guzheng.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import org.bouncycastle.crypto.digests.SM3Digest;
import org.bouncycastle.util.encoders.Hex;

/**
 * Signed requests with retries to one bank or one court. The servers recognise a repeated event
 * number or reference, so a retry never records or files anything twice. Threads can share it.
 */
public final class Client {
  private static final long FIRST_PAUSE_MS = 200;
  private static final long LONGEST_PAUSE_MS = 5000;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final String baseUrl;
  private final Signer signer;
  private final HttpClient http;
  private final Duration retryFor;

  /** Creates a client that starts no new attempt later than {@code retryFor} after the first. */
  public Client(String baseUrl, Signer signer, SSLContext tls, Duration retryFor) {
    this.baseUrl = baseUrl.replaceAll("/+$", "");
    this.signer = signer;
    this.retryFor = retryFor;
    http = HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
  }

  /** Records an event, and returns its id, fingerprint and receipt. */
  public JsonObject push(JsonObject item) throws IOException, InterruptedException {
    byte[] body = item.toString().getBytes(UTF_8);
    return parse(request("POST", "/v1/evidence", body, "application/json"));
  }

  /** Waits until the record is published. Discloses "all", "" or a list such as "a,b". */
  public byte[] certificate(String id, String disclose) throws IOException, InterruptedException {
    String path = "/v1/evidence/" + URLEncoder.encode(id, UTF_8) + "/certificate";
    String query = disclose.isEmpty() ? "" : "?disclose=" + URLEncoder.encode(disclose, UTF_8);
    return request("GET", path + query, null, null);
  }

  /** Gives the court a file, and returns the SM3 by which a filing names it. */
  public String upload(byte[] content) throws IOException, InterruptedException {
    JsonObject limits = parse(request("GET", "/v1/policy", null, null)).getAsJsonObject("limits");
    String digest = Hex.toHexString(HttpKey.hash(new SM3Digest(), content));
    int offset = 0;
    do {
      int end = (int) Math.min(content.length, offset + limits.get("chunk_bytes").getAsLong());
      request("PUT", "/v1/files/" + digest + "?size=" + content.length + "&offset=" + offset,
          Arrays.copyOfRange(content, offset, end), "application/octet-stream");
      offset = end;
    } while (offset < content.length);
    return digest;
  }

  /** Files a suit or a later request, and returns its result, status and errors. */
  public JsonObject file(JsonObject filing) throws IOException, InterruptedException {
    byte[] line = (filing + "\n").getBytes(UTF_8);
    return firstResult(send("POST", "/v1/filings", line, "application/x-ndjson", true));
  }

  /** Calls any endpoint. The target is the percent-encoded path and query; a GET has no body. */
  public byte[] request(String method, String target, byte[] body, String mediaType)
      throws IOException, InterruptedException {
    return send(method, target, body, mediaType, false);
  }

  private byte[] send(String method, String target, byte[] body, String mediaType, boolean isFiling)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    var content = body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
    for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      var request = HttpRequest.newBuilder(URI.create(baseUrl + target)).method(method, content);
      signer.headers(method, baseUrl + target, body, mediaType).forEach(request::header);
      long waitMs = pauseMs;
      try {
        var answer =
            http.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofByteArray());
        String asked = answer.headers().firstValue("retry-after").orElse("");
        if (asked.matches("[0-9]{1,9}")) {
          waitMs = Math.max(waitMs, 1000 * Long.parseLong(asked));
        }
        check(answer, isFiling);
        return answer.body();
      } catch (IOException e) {
        Duration left = retryFor.minusNanos(System.nanoTime() - began);
        if (!isTransient(e) || left.toMillis() < waitMs) {
          throw e;
        }
      }
      Thread.sleep(waitMs);
    }
  }

  private static boolean isTransient(Throwable e) {
    if (e instanceof RefusalException) {
      return ((RefusalException) e).isTransient();
    }
    return e == null || !(e instanceof CertificateException) && isTransient(e.getCause());
  }

  private static void check(HttpResponse<byte[]> answer, boolean isFiling) throws RefusalException {
    if (answer.statusCode() >= 300) {
      boolean isJson = answer.headers().firstValue("content-type").orElse("").contains("json");
      var code = isJson ? parse(answer.body()).get("code") : null;
      throw new RefusalException(answer.statusCode(), code == null ? "" : code.getAsString(),
          new String(answer.body(), UTF_8));
    }
    if (isFiling) {
      JsonObject row = firstResult(answer.body());
      String result = row.get("result").getAsString();
      if (!result.equals("received") && !result.equals("repeated")) {
        throw new RefusalException(answer.statusCode(), result, row.toString());
      }
    }
  }

  private static JsonObject firstResult(byte[] answer) {
    return parse(answer).getAsJsonArray("results").get(0).getAsJsonObject();
  }

  static JsonObject parse(byte[] json) {
    return JsonParser.parseString(new String(json, UTF_8)).getAsJsonObject();
  }
}
