package io.culver.http.api;

import io.culver.node.Operations;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.StoredFile;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The route of an operation: the words of its command are the path. */
public record Route(OperationType type) {
    static final String PREFIX = "/api/v1/";
    static final String UPLOAD = PREFIX + "file/upload";
    static final String DOWNLOAD = PREFIX + "file/download";

    /** In the order of their paths. */
    public static List<Route> all() {
        return Operations.ALL.stream()
                .filter(it -> !it.description().isForConsole())
                .map(Route::new)
                .sorted(Comparator.comparing(Route::path))
                .toList();
    }

    public String path() {
        return PREFIX + type.name().replace(' ', '/');
    }

    public String method() {
        return type.description().reads() && !type.description().task() ? "GET" : "POST";
    }

    /**
     * Whether it answers with a line of JSON for each result, for as long as the client listens.
     */
    public boolean isStream() {
        return type.description().reportsProgress() && !type.description().task();
    }

    /** The argument for which the body of a request can be the file. */
    public Optional<Field> file() {
        return type.arguments().stream().filter(it -> it.type() == StoredFile.class).findFirst();
    }
}
