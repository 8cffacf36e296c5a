package io.culver.imap.extension.id;

import io.culver.imap.limits.FrontendLimits;
import io.culver.proto.log.LogText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the log contains about a client: its name, version, vendor and operating system. Other
 * fields are ignored: the client's command line or environment may contain secrets. RFC 2971 §3.3
 */
final class ClientId {

    private static final List<String> LOGGED =
            List.of("name", "version", "vendor", "os", "os-version");

    private final Map<String, String> values = new TreeMap<>();

    static boolean isLogged(String name) {
        return LOGGED.contains(name.toLowerCase(Locale.ROOT));
    }

    void add(String name, String value) {
        if (isLogged(name)) {
            values.put(name.toLowerCase(Locale.ROOT), LogText.of(value, FrontendLimits.ID_LOGGED));
        }
    }

    /**
     * Such as {@code name=Thunderbird, version=128.5.0}; empty if the client sent none of these
     * fields.
     */
    @Override
    public String toString() {
        return LOGGED.stream()
                .filter(values::containsKey)
                .map(field -> field + '=' + values.get(field))
                .collect(Collectors.joining(", "));
    }
}
