import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Runs Kafka's clients and tools for the lab in one JVM. It reads one JSON request per line and writes one JSON reply per line.
 * It ends when its input closes, so it cannot outlive the lab.
 */
public final class Host {
    private final ObjectMapper json = new ObjectMapper();
    private final Map<String, Application> applications = new TreeMap<>();
    private final Tools tools = new Tools();

    private Host() {}

    public static void main(String[] args) throws Exception {
        // Tools takes over System.out.
        PrintStream replies = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Host host = new Host();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            Object reply;
            try {
                reply = host.handle(host.json.readTree(line));
            } catch (Exception error) {
                reply = Map.of("failure", error + (error.getCause() == null ? "" : ": " + error.getCause()));
            }
            replies.println(host.json.writeValueAsString(reply));
        }
        Runtime.getRuntime().halt(0);
    }

    private Object handle(JsonNode request) throws Exception {
        String name = request.path("name").asText();
        switch (request.get("do").asText()) {
            case "tool" -> {
                return tools.run(request.get("class").asText(), json.convertValue(request.get("arguments"), String[].class));
            }
            case "status" -> {
                return applications.get(name).status();
            }
            case "deliveries" -> {
                return ((ProducerApplication) applications.get(name)).deliveries();
            }
            case "producer" -> start(name, new ProducerApplication(config(request)));
            case "consumer" -> start(name, new ConsumerApplication(config(request), request.get("rank").asInt()));
            default -> applications.get(name).enqueue(request);
        }
        return Map.of();
    }

    private Properties config(JsonNode request) {
        return json.convertValue(request.get("config"), Properties.class);
    }

    private void start(String name, Application application) {
        applications.put(name, application);
        new Thread(application, name).start();
    }
}
