package io.culver.node.frame.api;

import java.util.regex.Pattern;

/**
 * A file in {@link StoredFiles}, by its key. The key is random, and is needed to read the file. On
 * the command line, an argument of this type is a path; over HTTP, the body of the request.
 */
public record StoredFile(String value) implements TextValue {
    private static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");

    public StoredFile {
        if (!KEY.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "no file was sent, and this is not the key of a stored one");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
