package io.culver.node.frame.api;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the record of an operation declares. */
public record OperationType(Class<? extends Operation<?, ?>> record) {
    @SuppressWarnings("unchecked") // getClass erases the type of the result
    public static OperationType of(Operation<?, ?> operation) {
        return new OperationType((Class<? extends Operation<?, ?>>) operation.getClass());
    }

    /** The record that {@link Operation#run} returns. */
    @SuppressWarnings("unchecked") // the compiler has checked the declaration that is read here
    public static <R extends Record> Class<R> resultOf(Operation<?, R> operation) {
        return (Class<R>) of(operation).result();
    }

    /** As {@link #resultOf}. */
    public Class<?> result() {
        return declaredResults(record).findFirst().orElseThrow();
    }

    private static Stream<Class<?>> declaredResults(Type type) {
        return switch (type) {
            case ParameterizedType it
                    when List.of(Operation.class, Operation.WithProgress.class)
                            .contains(it.getRawType()) ->
                    Stream.of((Class<?>) it.getActualTypeArguments()[1]);
            case Class<?> it ->
                    Stream.of(it.getGenericInterfaces()).flatMap(OperationType::declaredResults);
            default -> Stream.empty();
        };
    }

    public Description description() {
        Description description = record.getAnnotation(Description.class);
        if (description == null) {
            throw new IllegalStateException(record + " needs @Description");
        }
        return description;
    }

    public String name() {
        return description().name();
    }

    public List<Field> arguments() {
        return Field.allOf(record);
    }

    /** The value of an operation's argument, if it has a required one of this name and type. */
    <V> Optional<V> required(Operation<?, ?> operation, String name, Class<V> type) {
        return arguments().stream()
                .filter(it ->
                        it.isRequired()
                                && it.name().equals(name)
                                && type.isAssignableFrom(it.type()))
                .findAny()
                .map(it -> type.cast(it.values(operation).getFirst()));
    }

    /**
     * Makes the operation.
     *
     * @param values of each of the {@link #arguments}
     * @throws IllegalArgumentException if they do not go together
     */
    public Operation<?, ?> with(List<? extends List<?>> values) {
        return Field.newRecord(record, values);
    }
}
