import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.common.utils.Exit;

/** Calls the main method of Kafka's tools, one at a time, and captures what they print and their exit status. */
final class Tools {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private Map<String, Object> result;

    Tools() {
        PrintStream terminal = new PrintStream(output, true, StandardCharsets.UTF_8);
        System.setOut(terminal);
        System.setErr(terminal);
        Exit.setExitProcedure((status, message) -> {
            finish(status);
            throw new IllegalStateException("the tool has exited");
        });
    }

    Map<String, Object> run(String tool, String[] arguments) throws ReflectiveOperationException {
        output.reset();
        result = null;
        try {
            Class.forName(tool).getMethod("main", String[].class).invoke(null, (Object) arguments);
            finish(0);
        } catch (InvocationTargetException thrown) {
            // As the JVM reports an uncaught exception.
            System.err.print("Exception in thread \"main\" ");
            thrown.getCause().printStackTrace();
            finish(1);
        }
        return result;
    }

    /** Only the first exit counts: a real process would not have run on after it. */
    private void finish(int status) {
        if (result == null) {
            result = Map.of("output", output.toString(StandardCharsets.UTF_8), "exit", status);
        }
    }
}
