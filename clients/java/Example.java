import static java.lang.System.getenv;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import guzheng.client.Callbacks;
import guzheng.client.Client;
import guzheng.client.Pem;
import guzheng.client.Signer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;

/** Pushes a repayment, files a suit or verifies a callback. */
final class Example {
  static Client connect(String url) throws Exception {
    var signer = new Signer(Path.of(getenv("SIGNING_KEY")), getenv("VKEY"));
    var tls = Pem.mutualTls(
        Path.of(getenv("TLS_CERT")), Path.of(getenv("TLS_KEY")), Path.of(getenv("TLS_CA")));
    return new Client(url, signer, tls, Duration.ofSeconds(60));
  }

  static JsonObject read(String file) throws Exception {
    return JsonParser.parseString(Files.readString(Path.of(file))).getAsJsonObject();
  }

  static void push(String eventNumber) throws Exception {
    Client bank = connect(getenv("BANK_URL"));
    JsonObject item = read("repayment.json");
    item.addProperty("event_number", eventNumber);
    String id = bank.push(item).get("id").getAsString();
    Files.write(Path.of("repayment.gzcert"), bank.certificate(id, "principal,occurred_at"));
    System.out.println(id);
  }

  static void fileSuit(String reference) throws Exception {
    JsonObject suit = read("suit.json");
    suit.addProperty("reference", reference);
    suit.add("subject", new JsonArray());
    suit.getAsJsonArray("subject").add(reference);
    Client court = connect(getenv("COURT_URL"));
    String sm3 = court.upload(Files.readAllBytes(Path.of("complaint.pdf")));
    suit.getAsJsonArray("documents").get(0).getAsJsonObject().addProperty("sm3", sm3);
    String receipt = court.file(suit).getAsJsonObject("status").get("receipt").getAsString();
    System.out.write(receipt.getBytes(StandardCharsets.UTF_8));
  }

  static void checkCallback() throws Exception {
    var headers = new HashMap<String, String>();
    read("callback-headers.json").asMap()
        .forEach((name, value) -> headers.put(name, value.getAsString()));
    JsonObject event = Callbacks.verify(List.of(getenv("COURT_VKEY")), getenv("CALLBACK_URL"),
        headers, Files.readAllBytes(Path.of("callback-body.json")));
    System.out.println(event.get("type").getAsString());
  }

  public static void main(String[] args) throws Exception {
    if (args.length == 2 && args[0].equals("push")) {
      push(args[1]);
    } else if (args.length == 2 && args[0].equals("file")) {
      fileSuit(args[1]);
    } else if (args.length == 1 && args[0].equals("callback")) {
      checkCallback();
    } else {
      System.err.println("Example push EVENT_NUMBER | file REFERENCE | callback");
      System.exit(2);
    }
  }
}
