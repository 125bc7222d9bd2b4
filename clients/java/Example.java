import static java.lang.System.getenv;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import guzheng.client.Callbacks;
import guzheng.client.Client;
import guzheng.client.Keys;
import guzheng.client.Pem;
import guzheng.client.Signer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

/** Makes a key, pushes a repayment or whole loans, files a suit or verifies a callback. */
final class Example {
  static String setting(String name) {
    String value = getenv().getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new IllegalArgumentException("set the environment variable " + name);
    }
    return value;
  }

  static Client connect(String url) throws Exception {
    var signer = new Signer(Path.of(setting("SIGNING_KEY")), setting("VKEY"));
    var tls = url.startsWith("http://") ? null : Pem.mutualTls(
        Path.of(setting("TLS_CERT")), Path.of(setting("TLS_KEY")), Path.of(setting("TLS_CA")));
    String given = getenv().getOrDefault("TIMEOUT_S", "");
    var timeout = Duration.ofSeconds(given.isEmpty() ? 60 : Long.parseLong(given));
    return new Client(url, signer, tls, Duration.ofSeconds(60), timeout);
  }

  static JsonObject read(String file) throws Exception {
    return JsonParser.parseString(Files.readString(Path.of(file))).getAsJsonObject();
  }

  static void push(String eventNumber) throws Exception {
    Client bank = connect(setting("BANK_URL"));
    JsonObject item = read("repayment.json");
    item.addProperty("event_number", eventNumber);
    String id = bank.push(item).get("id").getAsString();
    Files.write(Path.of("repayment.gzcert"), bank.certificate(id, "principal,occurred_at"));
    System.out.println(id);
  }

  /** Each file lists the records of one loan. One placeholder stands for all originals. */
  static void pushLoans(List<String> paths) throws Exception {
    Client bank = connect(setting("BANK_URL"));
    String scan = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of("loans/scan.pdf")));
    for (String path : paths) {
      for (var element : JsonParser.parseString(Files.readString(Path.of(path))).getAsJsonArray()) {
        JsonObject item = element.getAsJsonObject();
        if (item.has("files")) {
          item.getAsJsonArray("files")
              .forEach(original -> original.getAsJsonObject().addProperty("content_base64", scan));
        }
        System.out.println(bank.push(item).get("id").getAsString());
      }
    }
  }

  static void fileSuit(String reference) throws Exception {
    JsonObject suit = read("suit.json");
    suit.addProperty("reference", reference);
    suit.add("subject", new JsonArray());
    suit.getAsJsonArray("subject").add(reference);
    Client court = connect(setting("COURT_URL"));
    String sm3 = court.upload(Files.readAllBytes(Path.of("complaint.pdf")));
    suit.getAsJsonArray("documents").get(0).getAsJsonObject().addProperty("sm3", sm3);
    String receipt = court.file(suit).getAsJsonObject("status").get("receipt").getAsString();
    System.out.write(receipt.getBytes(StandardCharsets.UTF_8));
  }

  static void checkCallback() throws Exception {
    var headers = new HashMap<String, String>();
    read("callback-headers.json").asMap()
        .forEach((name, value) -> headers.put(name, value.getAsString()));
    JsonObject event = Callbacks.verify(List.of(setting("COURT_VKEY")), setting("CALLBACK_URL"),
        headers, Files.readAllBytes(Path.of("callback-body.json")));
    System.out.println(event.get("type").getAsString());
  }

  static void run(String[] args) throws Exception {
    if (args.length == 4 && args[0].equals("keygen")) {
      System.out.println(Keys.generate(Path.of(args[3]), args[2], args[1]));
    } else if (args.length == 3 && args[0].equals("vkey")) {
      System.out.println(Keys.publicLine(Path.of(args[2]), args[1]));
    } else if (args.length == 2 && args[0].equals("push")) {
      push(args[1]);
    } else if (args.length >= 2 && args[0].equals("loans")) {
      pushLoans(List.of(args).subList(1, args.length));
    } else if (args.length == 2 && args[0].equals("file")) {
      fileSuit(args[1]);
    } else if (args.length == 1 && args[0].equals("callback")) {
      checkCallback();
    } else {
      System.err.println("Example keygen gm|intl NAME FILE | vkey NAME FILE"
          + " | push EVENT_NUMBER | loans FILE... | file REFERENCE | callback");
      System.exit(2);
    }
  }

  public static void main(String[] args) throws Exception {
    try {
      run(args);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      System.err.write((e + "\n").getBytes(StandardCharsets.UTF_8));
      System.exit(1);
    }
  }
}
