package io.culver.http.api;

import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Arguments in a query. The mailbox node checks them, as it does those of a body. */
final class QueryArguments {
    private QueryArguments() {}

    /** What does not fit its argument stays a text or a list, so that the node names it. */
    static String toJson(OperationType type, Map<String, List<String>> query) {
        Map<String, Object> object = new LinkedHashMap<>();
        query.forEach((name, texts) -> {
            Optional<Field> field =
                    type.arguments().stream().filter(it -> it.name().equals(name)).findFirst();
            List<Object> values =
                    texts.stream()
                            .map(text -> field.map(it -> value(it.type(), text)).orElse(text))
                            .toList();
            object.put(
                    name,
                    values.size() > 1 || field.filter(Field::isList).isPresent()
                            ? values
                            : values.getFirst());
        });
        return Json.write(object, false);
    }

    private static Object value(Class<?> type, String text) {
        return switch (Schemas.typeName(type)) {
            case "boolean" -> text.matches("true|false|") ? !text.equals("false") : text;
            case "integer" -> text.matches("-?[0-9]{1,30}") ? new BigInteger(text) : text;
            default -> text;
        };
    }
}
