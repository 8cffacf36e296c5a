package io.culver.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of Culver that a process runs.
 *
 * @param number such as {@code 0.4.0}
 * @param commit the abbreviated id of the commit that was built, with {@code -dirty} if files were
 *     changed; {@code unknown} if the sources had no repository
 */
public record Version(String number, String commit) {
    private static final String UNKNOWN = "unknown";
    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,9})\\.([0-9]{1,9})(\\D.*)?");

    /** That of this program. The build of the module {@code standalone} writes it. */
    public static final Version OWN = read();

    private static Version read() {
        var written = new Properties();
        try (InputStream in = Version.class.getResourceAsStream("/io/culver/version.properties")) {
            if (in != null) {
                written.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Version(
                written.getProperty("number", UNKNOWN), written.getProperty("commit", UNKNOWN));
    }

    /** False if the number is unknown, as it is for classes that run without their build. */
    public boolean isBefore(int major, int minor) {
        Matcher parts = NUMBER.matcher(number);
        if (!parts.matches()) {
            return false;
        }
        int own = Integer.parseInt(parts.group(1));
        return own < major || (own == major && Integer.parseInt(parts.group(2)) < minor);
    }

    @Override
    public String toString() {
        return number + " (commit " + commit + ")";
    }
}
