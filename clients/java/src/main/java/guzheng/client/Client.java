package guzheng.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
  private final Duration timeout;

  private interface Reader<T> {
    T read(Answer answer) throws RefusalException;
  }

  /** Creates a client whose attempts end after 60 seconds. */
  public Client(String baseUrl, Signer signer, SSLContext tls, Duration retryFor) {
    this(baseUrl, signer, tls, retryFor, TIMEOUT);
  }

  /**
   * Creates a client that ends each attempt after {@code timeout}, and starts no new attempt later
   * than {@code retryFor} after the first. For an http:// address {@code tls} may be null.
   */
  public Client(
      String baseUrl, Signer signer, SSLContext tls, Duration retryFor, Duration timeout) {
    this.baseUrl = baseUrl.replaceAll("/+$", "");
    this.signer = signer;
    this.retryFor = retryFor;
    this.timeout = timeout;
    var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    http = (tls == null ? builder : builder.sslContext(tls)).build();
  }

  /** Records an event, and returns its id, fingerprint and receipt. */
  public JsonObject push(JsonObject item) throws IOException, InterruptedException {
    byte[] body = item.toString().getBytes(UTF_8);
    return send("POST", "/v1/evidence", body, "application/json", Answer::record);
  }

  /** Waits until the record is published. Discloses "all", "" or a list such as "a,b". */
  public byte[] certificate(String id, String disclose) throws IOException, InterruptedException {
    String path = "/v1/evidence/" + URLEncoder.encode(id, UTF_8) + "/certificate";
    String query = disclose.isEmpty() ? "" : "?disclose=" + URLEncoder.encode(disclose, UTF_8);
    return request("GET", path + query, null, null);
  }

  /** Gives the court a file, and returns the SM3 by which a filing names it. */
  public String upload(byte[] content) throws IOException, InterruptedException {
    int chunk = send("GET", "/v1/policy", null, null, Answer::chunkSize);
    String digest = Hex.toHexString(HttpKey.hash(new SM3Digest(), content));
    int offset = 0;
    do {
      int end = offset + Math.min(content.length - offset, chunk);
      request("PUT", "/v1/files/" + digest + "?size=" + content.length + "&offset=" + offset,
          Arrays.copyOfRange(content, offset, end), "application/octet-stream");
      offset = end;
    } while (offset < content.length);
    return digest;
  }

  /** Files a suit or a later request, and returns its result, status and errors. */
  public JsonObject file(JsonObject filing) throws IOException, InterruptedException {
    byte[] line = (filing + "\n").getBytes(UTF_8);
    return send("POST", "/v1/filings", line, "application/x-ndjson", Answer::filing);
  }

  /** Calls any endpoint. The target is the percent-encoded path and query; a GET has no body. */
  public byte[] request(String method, String target, byte[] body, String mediaType)
      throws IOException, InterruptedException {
    return send(method, target, body, mediaType, Answer::content);
  }

  private <T> T send(String method, String target, byte[] body, String mediaType, Reader<T> reader)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    var content = body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
    for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      var request = HttpRequest.newBuilder(URI.create(baseUrl + target)).method(method, content);
      signer.headers(method, baseUrl + target, body, mediaType).forEach(request::header);
      long waitMs = pauseMs;
      try {
        Answer answer = exchange(request.timeout(timeout).build());
        waitMs = Math.max(waitMs, answer.retryAfterMs());
        answer.checkStatus();
        return reader.read(answer);
      } catch (IOException e) {
        Duration left = retryFor.minusNanos(System.nanoTime() - began);
        if (!isTransient(e) || left.toMillis() < waitMs) {
          throw e;
        }
      }
      Thread.sleep(waitMs);
    }
  }

  /** The request's own timeout ends with the response headers, so it misses a stalled body. */
  private Answer exchange(HttpRequest request) throws IOException, InterruptedException {
    var pending = http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
    try {
      return new Answer(pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException _) {
      throw new HttpTimeoutException("no complete answer within " + timeout.toSeconds() + " s");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } finally {
      pending.cancel(true); // This also closes the connection of an open exchange.
    }
  }

  private static boolean isTransient(Throwable e) {
    return switch (e) {
      case null -> true;
      case RefusalException refusal -> refusal.isTransient();
      case CertificateException _ -> false;
      default -> isTransient(e.getCause());
    };
  }
}
