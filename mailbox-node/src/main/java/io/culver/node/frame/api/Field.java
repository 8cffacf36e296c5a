package io.culver.node.frame.api;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A component of an operation or of a result. Whatever its type, its content is handled as a list:
 * of one value, of at most one for an {@code Optional}, of any number for a {@code List}.
 */
public final class Field {
    /** Reflection costs more than writing a record does. */
    private static final Map<Class<?>, List<Field>> KNOWN = new ConcurrentHashMap<>();

    private final RecordComponent component;

    private final Class<?> type;
    private final Method accessor;

    private Field(RecordComponent component) {
        type =
                component.getGenericType() instanceof ParameterizedType container
                        ? (Class<?>) container.getActualTypeArguments()[0]
                        : component.getType();
        this.component = component;
        accessor = component.getAccessor();
        accessor.setAccessible(true); // saves a check at each call
    }

    /** The fields of a record, in their order. */
    public static List<Field> allOf(Class<?> record) {
        return KNOWN.computeIfAbsent(
                record, it -> Arrays.stream(it.getRecordComponents()).map(Field::new).toList());
    }

    /**
     * Makes a record.
     *
     * @param values of each field
     * @throws IllegalArgumentException if its constructor refuses them
     */
    static <T> T newRecord(Class<T> record, List<? extends List<?>> values) {
        List<Field> fields = allOf(record);
        var types = new Class<?>[fields.size()];
        var contents = new Object[fields.size()];
        for (int i = 0; i < types.length; i++) {
            types[i] = fields.get(i).component.getType();
            contents[i] = fields.get(i).content(values.get(i));
        }
        try {
            return record.getConstructor(types).newInstance(contents);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(record + " must be public", e);
        }
    }

    private Object content(List<?> values) {
        if (isList()) {
            return List.copyOf(values);
        }
        if (isOptional()) {
            return values.stream().findFirst();
        }
        return values.isEmpty() && !isRequired() ? false : values.getFirst();
    }

    /** The values of a record's field with this name; none if it has no such field. */
    public static List<?> valuesOf(Object record, String name) {
        return allOf(record.getClass()).stream()
                .filter(it -> it.name().equals(name))
                .<List<?>>map(it -> it.values(record))
                .findFirst()
                .orElse(List.of());
    }

    /** The values in a record; none for {@code false}. */
    public List<?> values(Object record) {
        try {
            Object value = accessor.invoke(record);
            if (value instanceof Optional<?> optional) {
                return optional.isPresent() ? List.of(optional.get()) : List.of();
            }
            return isList() ? (List<?>) value : value.equals(false) ? List.of() : List.of(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(record.getClass() + " must be public", e);
        }
    }

    public String name() {
        return component.getName();
    }

    /** The type of a single value. */
    public Class<?> type() {
        return type;
    }

    public boolean isList() {
        return component.getType() == List.class;
    }

    public boolean isOptional() {
        return component.getType() == Optional.class;
    }

    public boolean isRequired() {
        return !isList() && !isOptional() && type() != boolean.class;
    }

    /** Only fields of operations have one. */
    public Argument argument() {
        Argument argument = component.getAnnotation(Argument.class);
        if (argument == null) {
            throw new IllegalStateException(
                    component.getDeclaringRecord() + ": " + name() + " needs @Argument");
        }
        return argument;
    }
}
