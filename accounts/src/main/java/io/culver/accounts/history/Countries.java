package io.culver.accounts.history;

import com.maxmind.db.Reader;
import com.maxmind.db.Reader.FileMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The countries of addresses. */
@FunctionalInterface
public interface Countries {
    /** Knows no address. */
    Countries NONE = _ -> Optional.empty();

    /** The ISO 3166-1 code of the country, such as {@code DE}; empty if it is unknown. */
    Optional<String> of(InetAddress address);

    /**
     * Reads a database in MaxMind's format into memory, such as GeoLite2 Country or DB-IP Lite.
     *
     * @throws IOException if the file is not such a database
     */
    static Countries read(Path file) throws IOException {
        var reader = new Reader(file.toFile(), FileMode.MEMORY);
        return address -> {
            try {
                Map<?, ?> found = reader.get(address, Map.class);
                return found != null
                                && found.get("country") instanceof Map<?, ?> country
                                && country.get("iso_code") instanceof String code
                        ? Optional.of(code)
                        : Optional.empty();
            } catch (IOException e) {
                throw new UncheckedIOException("country database is damaged", e);
            }
        };
    }
}
