// Creates a topic on brokers 1 and 2, warms up a producer and prints "ready". It then sends each line of its input as a
// record, and prints what becomes of it. It ends when its input closes.
// Arguments: SERVER TOPIC [SETTING=VALUE…]

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class Sender {
    public static void main(String[] args) throws Exception {
        String topic = args[1];
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", args[0]));
        try (Admin admin = Admin.create(settings)) {
            while (admin.describeCluster().nodes().get().size() < 2) Thread.sleep(200);
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2))))).all().get();
        }
        // With retries=0, a send would fail if the leader hadn't heard of the topic yet.
        Thread.sleep(1500);
        for (String setting : List.of(args).subList(2, args.length)) {
            String[] parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        for (int n = 0; n < 20; n++) producer.send(new ProducerRecord<>(topic, "warm-up")).get();
        System.out.println("ready");
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(value ->
            producer.send(
                new ProducerRecord<>(topic, value),
                (metadata, error) -> System.out.println(error == null ? "acknowledged" : "failed")));
    }
}
