import java.lang.reflect.Field;

/** Reaches private fields of Kafka's clients, for state that no public method gives. */
final class Internals {
    private Internals() {}

    /** Follows a chain of fields. */
    static Object get(Object owner, String... names) {
        try {
            for (String name : names) {
                owner = field(owner, name).get(owner);
            }
            return owner;
        } catch (ReflectiveOperationException error) {
            throw new IllegalStateException(error);
        }
    }

    static void set(Object owner, String name, Object value) {
        try {
            field(owner, name).set(owner, value);
        } catch (ReflectiveOperationException error) {
            throw new IllegalStateException(error);
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
