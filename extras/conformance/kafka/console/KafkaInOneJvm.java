// A controller, three brokers and Kafka's tools in one JVM, so that a command takes milliseconds instead of a JVM start.
// Arguments: the nodes' properties files, the controller's first.
// Each input line is: class, file for standard input (or empty), arguments; separated by NUL.
// Each output line is: exit status, a blank, the tool's two outputs in Base64.

import java.io.*;
import java.lang.reflect.InvocationTargetException;
import java.util.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

public class KafkaInOneJvm {
    public static void main(String[] nodes) throws Exception {
        var commands = new BufferedReader(new InputStreamReader(System.in));
        var results = System.out;
        var clusterId = Uuid.randomUuid().toString();
        for (var node : nodes) {
            StorageTool.execute(new String[] {"format", "-t", clusterId, "-c", node}, System.err);
            new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(node)), Time.SYSTEM).startup();
        }
        for (String line; (line = commands.readLine()) != null; ) results.println(run(line.split("\0", -1)));
        Runtime.getRuntime().halt(0);
    }

    static String run(String[] words) throws Exception {
        var output = new ByteArrayOutputStream();
        var terminal = new PrintStream(output, true);
        var statuses = new ArrayList<Integer>();
        var shutdownHooks = new ArrayList<Runnable>();
        System.setOut(terminal);
        System.setErr(terminal);
        System.setIn(words[1].isEmpty() ? InputStream.nullInputStream() : new FileInputStream(words[1]));
        Exit.setShutdownHookAdder((name, hook) -> shutdownHooks.add(hook));
        // Some tools catch the error that stands in for exiting and print it. Closing the terminal drops that.
        Exit.setExitProcedure((status, message) -> {
            if (statuses.isEmpty()) shutdownHooks.forEach(Runnable::run);
            statuses.add(status);
            terminal.close();
            throw new Error("exit");
        });
        try {
            Object arguments = Arrays.copyOfRange(words, 2, words.length);
            Class.forName(words[0]).getMethod("main", String[].class).invoke(null, arguments);
            statuses.add(0);
        } catch (InvocationTargetException uncaught) {
            terminal.print("Exception in thread \"main\" ");
            uncaught.getCause().printStackTrace(terminal);
            statuses.add(1);
        }
        return statuses.get(0) + " " + Base64.getEncoder().encodeToString(output.toByteArray());
    }
}
