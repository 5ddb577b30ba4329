import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.ConsumerMembershipManager;
import org.apache.kafka.clients.consumer.internals.MemberState;
import org.apache.kafka.clients.consumer.internals.RequestManagers;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Polls a KafkaConsumer between the story's calls, and keeps the records that it returns. */
final class ConsumerApplication extends Application {
    private static final Duration POLL = Duration.ofMillis(200);

    private final KafkaConsumer<String, String> consumer;
    private final boolean hasGroup;
    /** Partition, offset, key and value. */
    private final List<List<Object>> records = new CopyOnWriteArrayList<>();
    /** Offset and leader epoch, as a commit would send them. */
    private final Map<String, List<Object>> positions = new ConcurrentHashMap<>();
    /** Only with the consumer protocol. */
    private final ConsumerMembershipManager membership;
    /** What groupMetadata() returned after the last poll. It keeps its values when the member leaves. */
    private volatile String memberId = "";
    private volatile int generation = -1;
    private boolean polling = true;

    /** The rank is the client's place among the story's clients. */
    ConsumerApplication(Properties config, int rank) {
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        hasGroup = config.containsKey("group.id");
        facts.putAll(Map.of("assigned", "none", "error", "none", "commit", "none"));
        membership = hasGroup && "consumer".equalsIgnoreCase(config.getProperty("group.protocol")) ? membershipManager() : null;
        if (membership != null) {
            Internals.set(membership, "memberId", randomMemberId(rank));
        }
    }

    private ConsumerMembershipManager membershipManager() {
        Object managers = Internals.get(consumer, "delegate", "applicationEventHandler", "networkThread", "requestManagers");
        return ((RequestManagers) managers).consumerMembershipManager.orElseThrow();
    }

    /**
     * The coordinator's assignor takes members in the order of a HashMap of their random ids, and the engine in the order of their
     * clients. This draws ids as Kafka does, until one falls into the bucket that makes both orders the same.
     */
    private static String randomMemberId(int rank) {
        while (true) {
            String id = Uuid.randomUuid().toString();
            int hash = id.hashCode();
            if (((hash ^ hash >>> 16) & 0xFF) == rank) {
                return id;
            }
        }
    }

    /** The generation or member epoch that the client would send now; -1 if it has not asked to be a member. */
    private int epoch() {
        if (membership == null) {
            return (int) Internals.get(consumer, "delegate", "coordinator", "generation", "generationId");
        }
        return membership.state() == MemberState.UNSUBSCRIBED ? -1 : membership.memberEpoch();
    }

    @Override
    Map<String, Object> status() {
        if (hasGroup) {
            facts.put("epoch", epoch());
        }
        Map<String, Object> status = super.status();
        status.putAll(Map.of("records", records, "positions", positions, "member", memberId, "generation", generation));
        return status;
    }

    @Override
    protected void call(String method, JsonNode arguments) {
        try {
            switch (method) {
                case "subscribe" -> consumer.subscribe(arguments.get("topics").valueStream().map(JsonNode::asText).toList());
                case "unsubscribe" -> {
                    consumer.unsubscribe();
                    readState();
                }
                case "assign" -> assign(partition(arguments.get("partition").asText()), arguments.get("from"));
                case "commit" -> commit(arguments.get("offsets"), arguments.get("sync").asBoolean());
                case "polling" -> polling = arguments.get("on").asBoolean();
                case "close" -> consumer.close();
                default -> throw new IllegalArgumentException(method);
            }
        } catch (RuntimeException error) {
            facts.put(method.equals("commit") ? "commit" : "error", error.getClass().getSimpleName());
        }
    }

    private void assign(TopicPartition partition, JsonNode from) {
        Set<TopicPartition> assignment = new HashSet<>(consumer.assignment());
        assignment.add(partition);
        consumer.assign(assignment);
        switch (from.asText()) {
            case "earliest" -> consumer.seekToBeginning(List.of(partition));
            case "latest" -> consumer.seekToEnd(List.of(partition));
            case "saved" -> { }
            default -> consumer.seek(partition, from.asLong());
        }
    }

    /** Commits the given offsets, or else all positions. */
    private void commit(JsonNode given, boolean sync) {
        facts.put("commit", "waiting");
        if (sync) {
            if (given.isNull()) {
                consumer.commitSync();
            } else {
                consumer.commitSync(offsets(given));
            }
            committed(null);
        } else if (given.isNull()) {
            consumer.commitAsync((offsets, error) -> committed(error));
        } else {
            consumer.commitAsync(offsets(given), (offsets, error) -> committed(error));
        }
    }

    private void committed(Exception error) {
        facts.put("commit", error == null ? "ok" : error.getClass().getSimpleName());
    }

    @Override
    protected void idle() {
        super.idle();
        if (!polling || consumer.subscription().isEmpty() && consumer.assignment().isEmpty()) {
            return;
        }
        try {
            for (var record : consumer.poll(POLL)) {
                // Without the zero bytes that pad it to a size.
                String value = record.value() == null ? null : record.value().split("\0", 2)[0];
                records.add(Arrays.asList(record.topic() + "-" + record.partition(), record.offset(), record.key(), value));
            }
            readState();
        } catch (RuntimeException error) {
            facts.put("error", error.getClass().getSimpleName());
            readAssignment();
        }
    }

    private List<String> readAssignment() {
        List<String> assigned = consumer.assignment().stream().map(TopicPartition::toString).sorted().toList();
        facts.put("assigned", assigned.isEmpty() ? "none" : String.join(",", assigned));
        return assigned;
    }

    /** Only this thread may use the consumer, so it copies what the lab asks for. */
    private void readState() {
        List<String> assigned = readAssignment();
        if (hasGroup) {
            generation = consumer.groupMetadata().generationId();
            memberId = consumer.groupMetadata().memberId();
        }
        positions.keySet().retainAll(assigned);
        for (String name : assigned) {
            try {
                long offset = consumer.position(partition(name), POLL);
                positions.put(name, Arrays.asList(offset, leaderEpoch(partition(name))));
            } catch (TimeoutException | IllegalStateException noPosition) {
                // It is still being looked up, or the partition has just been revoked.
                positions.remove(name);
            }
        }
    }

    /** Of the last record read; null if there was none. */
    private Integer leaderEpoch(TopicPartition partition) {
        var subscriptions = (SubscriptionState) Internals.get(consumer, "delegate", "subscriptions");
        OffsetAndMetadata consumed = subscriptions.allConsumed().get(partition);
        return consumed == null ? null : consumed.leaderEpoch().orElse(null);
    }
}
