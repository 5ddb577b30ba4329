import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** An application with one thread and one Kafka client. Calls run in order, so one that blocks holds back the later ones. */
abstract class Application implements Runnable {
    /** By their names in the story language. */
    protected final Map<String, Object> facts = new ConcurrentHashMap<>();
    private final Queue<JsonNode> calls = new ConcurrentLinkedQueue<>();

    protected abstract void call(String method, JsonNode arguments);

    protected void idle() {
        LockSupport.parkNanos(20_000_000);
    }

    void enqueue(JsonNode call) {
        calls.add(call);
    }

    Map<String, Object> status() {
        return new HashMap<>(Map.of("calls", calls.size(), "facts", facts));
    }

    @Override
    public void run() {
        String method = "";
        while (!method.equals("close")) {
            JsonNode next = calls.peek();
            if (next == null) {
                idle();
                continue;
            }
            method = next.get("do").asText();
            call(method, next);
            calls.remove();
        }
    }

    protected static TopicPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    /** Takes an offset and a leader epoch, which may be null, for each partition. */
    protected static Map<TopicPartition, OffsetAndMetadata> offsets(JsonNode byPartition) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (var entry : byPartition.properties()) {
            JsonNode offset = entry.getValue().get(0);
            JsonNode epoch = entry.getValue().get(1);
            Optional<Integer> leaderEpoch = epoch.isNull() ? Optional.empty() : Optional.of(epoch.asInt());
            offsets.put(partition(entry.getKey()), new OffsetAndMetadata(offset.asLong(), leaderEpoch, ""));
        }
        return offsets;
    }
}
