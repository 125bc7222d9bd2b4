package guzheng.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.math.BigInteger;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

/** A complete answer. A gateway may send HTML or nothing, whatever its Content-Type says. */
final class Answer {
  private static final BigInteger LONGEST_WAIT_S = BigInteger.valueOf(Integer.MAX_VALUE);

  private final HttpResponse<byte[]> response;

  Answer(HttpResponse<byte[]> response) {
    this.response = response;
  }

  long retryAfterMs() {
    String asked = response.headers().firstValue("retry-after").orElse("");
    if (asked.matches("[0-9]+")) {
      return 1000 * new BigInteger(asked).min(LONGEST_WAIT_S).longValue();
    }
    try {
      var time = ZonedDateTime.parse(asked, DateTimeFormatter.RFC_1123_DATE_TIME);
      return Duration.between(ZonedDateTime.now(), time).toMillis();
    } catch (DateTimeParseException _) {
      return 0;
    }
  }

  void checkStatus() throws RefusalException {
    if (response.statusCode() >= 300) {
      throw refusal(textOf(json(), "code"));
    }
  }

  byte[] content() {
    return response.body();
  }

  JsonObject record() throws RefusalException {
    JsonObject record = json();
    if (textOf(record, "id").isEmpty()) {
      throw refusal("bad_answer");
    }
    return record;
  }

  int chunkSize() throws RefusalException {
    String size = String.valueOf(objectOf(json().get("limits")).get("chunk_bytes"));
    if (!size.matches("[1-9][0-9]{0,17}")) {
      throw refusal("bad_answer");
    }
    return (int) Math.min(Long.parseLong(size), Integer.MAX_VALUE);
  }

  JsonObject filing() throws RefusalException {
    JsonObject row = objectOf(
        json().get("results") instanceof JsonArray rows && !rows.isEmpty() ? rows.get(0) : null);
    String result = textOf(row, "result");
    return switch (result) {
      case "received", "repeated" -> row;
      case "" -> throw refusal("bad_answer");
      default -> throw new RefusalException(response.statusCode(), result, "", row.toString());
    };
  }

  private RefusalException refusal(String code) {
    return new RefusalException(
        response.statusCode(), code, textOf(json(), "caller_state"), new String(content(), UTF_8));
  }

  /** Returns an empty object if the body is none. */
  private JsonObject json() {
    try {
      return objectOf(JsonParser.parseString(new String(content(), UTF_8)));
    } catch (JsonParseException _) {
      return new JsonObject();
    }
  }

  private static JsonObject objectOf(JsonElement value) {
    return value instanceof JsonObject object ? object : new JsonObject();
  }

  private static String textOf(JsonObject object, String member) {
    return object.get(member) instanceof JsonPrimitive value && value.isString()
        ? value.getAsString() : "";
  }
}
