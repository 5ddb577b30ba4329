import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Makes the story's calls on a KafkaProducer, and counts what becomes of its records. */
final class ProducerApplication extends Application {
    private final KafkaProducer<String, String> producer;
    private final boolean isTransactional;
    private final List<Delivery> deliveries = new ArrayList<>();

    /** What has become of one record. */
    private final class Delivery {
        final long sentAt = System.nanoTime();
        volatile Long endedAt;
        volatile boolean isAcknowledged;

        void end(Exception error) {
            endedAt = System.nanoTime();
            isAcknowledged = error == null;
            count(isAcknowledged ? "acknowledged" : "failed");
        }

        long waitMs() {
            return ((endedAt == null ? System.nanoTime() : endedAt) - sentAt) / 1_000_000;
        }
    }

    ProducerApplication(Properties config) {
        producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        isTransactional = config.containsKey("transactional.id");
        facts.putAll(Map.of("sent", 0, "acknowledged", 0, "failed", 0, "exception", "none"));
    }

    @Override
    Map<String, Object> status() {
        if (isTransactional) {
            // No public method gives the state or the epoch.
            Object manager = Internals.get(producer, "transactionManager");
            String state = Internals.get(manager, "currentState").toString().toLowerCase(Locale.ROOT);
            facts.put("transaction", state.replace("ing_transaction", "ing").replace('_', '-'));
            short epoch = (short) Internals.get(manager, "producerIdAndEpoch", "epoch");
            facts.put("producer-epoch", epoch < 0 ? "none" : epoch);
        }
        return super.status();
    }

    @Override
    protected void call(String method, JsonNode arguments) {
        if (method.equals("send")) {
            if (arguments.hasNonNull("every")) {
                new Thread(() -> sendAll(arguments)).start();
            } else {
                sendAll(arguments);
            }
            return;
        }
        try {
            switch (method) {
                case "init" -> producer.initTransactions();
                case "begin" -> producer.beginTransaction();
                case "offsets" -> producer.sendOffsetsToTransaction(offsets(arguments.get("offsets")), member(arguments));
                case "commit" -> producer.commitTransaction();
                case "abort" -> producer.abortTransaction();
                case "close" -> producer.close();
                default -> throw new IllegalArgumentException(method);
            }
            facts.put("exception", "none");
        } catch (RuntimeException error) {
            facts.put("exception", error.getClass().getSimpleName());
        }
    }

    /** The consumer may live in another JVM, so its groupMetadata() is rebuilt here. */
    @SuppressWarnings("removal")
    private static ConsumerGroupMetadata member(JsonNode of) {
        return new ConsumerGroupMetadata(of.get("group").asText(), of.get("epoch").asInt(), of.get("member").asText(), Optional.empty());
    }

    /** Sends the records of one call, "every" so many microseconds if that is given. */
    private void sendAll(JsonNode call) {
        long due = System.nanoTime();
        for (JsonNode record : call.get("records")) {
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            send(record, call);
            due += call.path("every").asLong() * 1000;
        }
    }

    /** Takes topic, partition, key and value. The value is padded with zero bytes to the size. */
    private void send(JsonNode fields, JsonNode call) {
        int size = call.path("size").asInt();
        String value = fields.get(3).textValue();
        if (size > 0) {
            String text = value == null ? "" : value;
            value = text + "\0".repeat(Math.max(0, size - text.length()));
        }
        Integer partition = fields.get(1).isNull() ? null : fields.get(1).asInt();
        var record = new ProducerRecord<>(fields.get(0).asText(), partition, fields.get(2).textValue(), value);
        var delivery = new Delivery();
        if (call.path("traced").asBoolean()) {
            String id = call.get("name").asText() + ":" + trace(delivery);
            record.headers().add("id", id.getBytes(StandardCharsets.UTF_8));
        }
        count("sent");
        try {
            producer.send(record, (metadata, error) -> delivery.end(error));
        } catch (RuntimeException error) {
            delivery.end(error);
        }
    }

    /** Keeps a delivery, and returns its number. */
    private synchronized int trace(Delivery delivery) {
        deliveries.add(delivery);
        return deliveries.size() - 1;
    }

    /** For each traced record: whether it was acknowledged, and how long it has waited. */
    synchronized List<List<Object>> deliveries() {
        return deliveries.stream().map(it -> List.<Object>of(it.isAcknowledged, it.waitMs())).toList();
    }

    private void count(String fact) {
        facts.compute(fact, (name, before) -> (int) before + 1);
    }
}
