package io.culver.http.console.frame;

import io.culver.http.web.Request;
import io.culver.node.frame.api.TextForms;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Addresses within the console. */
public final class Link {
    private Link() {}

    /**
     * A path with a query.
     *
     * @param fields names and values in turn; an empty {@code Optional} leaves its field out
     */
    public static String to(String path, Object... fields) {
        var query = new StringJoiner("&", path + (path.contains("?") ? "&" : "?"), "");
        query.setEmptyValue(path);
        for (int i = 0; i < fields.length; i += 2) {
            Object value =
                    fields[i + 1] instanceof Optional<?> it ? it.orElse(null) : fields[i + 1];
            if (value != null) {
                query.add(encoded(fields[i]) + "=" + encoded(value));
            }
        }
        return query.toString();
    }

    /** The path with the query of a request. */
    public static String withQueryOf(Request request, String path) {
        return to(
                path,
                request.query().entrySet().stream()
                        .flatMap(it -> Stream.of(it.getKey(), it.getValue().getFirst()))
                        .toArray());
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(TextForms.format(value), StandardCharsets.UTF_8);
    }
}
