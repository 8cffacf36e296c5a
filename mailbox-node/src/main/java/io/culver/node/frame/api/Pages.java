package io.culver.node.frame.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads all pages of a {@link Paged} operation. */
public final class Pages {
    private Pages() {}

    /** Runs the operation for one page after the other. */
    public static <R extends Record> void forEach(
            Operation<?, R> first, Function<Operation<?, R>, R> run, Consumer<R> pages) {
        boolean keepsLimit = !Field.valuesOf(first, "limit").isEmpty();
        Operation<?, R> operation = keepsLimit ? first : with(first, "limit", List.of(Paged.MOST));
        while (true) {
            R page = run.apply(operation);
            pages.accept(page);
            List<?> next = Field.valuesOf(page, "next");
            if (next.isEmpty()) {
                return;
            }
            operation = with(operation, "after", next);
        }
    }

    /** One result, with the lists of all pages and the other fields of the last one. */
    public static <R extends Record> R joined(
            Operation<?, R> first, Function<Operation<?, R>, R> run) {
        return joined(OperationType.resultOf(first), pages -> forEach(first, run, pages));
    }

    /** The same for pages that a source passes on. */
    public static <R extends Record> R joined(Class<R> type, Consumer<Consumer<R>> source) {
        List<Field> fields = Field.allOf(type);
        List<List<Object>> values =
                fields.stream().<List<Object>>map(_ -> new ArrayList<>()).toList();
        source.accept(page -> {
            for (int i = 0; i < fields.size(); i++) {
                if (!fields.get(i).isList()) {
                    values.get(i).clear();
                }
                values.get(i).addAll(fields.get(i).values(page));
            }
        });
        return Field.newRecord(type, values);
    }

    @SuppressWarnings("unchecked") // it is a record of the same class
    private static <R extends Record> Operation<?, R> with(
            Operation<?, R> operation, String name, List<?> values) {
        OperationType type = OperationType.of(operation);
        return (Operation<?, R>)
                type.with(
                        type.arguments().stream()
                                .<List<?>>map(it ->
                                        it.name().equals(name) ? values : it.values(operation))
                                .toList());
    }
}
