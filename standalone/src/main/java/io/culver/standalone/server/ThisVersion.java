package io.culver.standalone.server;

import io.culver.model.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of this program, which the build writes into a resource. */
public final class ThisVersion {
    private static final String UNKNOWN = "unknown";

    private ThisVersion() {}

    /** Number and commit are {@code unknown} if the classes were not built by Maven. */
    public static Version read() {
        var written = new Properties();
        try (InputStream in = ThisVersion.class.getResourceAsStream("version.properties")) {
            if (in != null) {
                written.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Version(
                written.getProperty("number", UNKNOWN), written.getProperty("commit", UNKNOWN));
    }
}
