package io.culver.accounts.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountriesTest {
    @TempDir private Path folder;

    @Test
    void readsDatabasesInMaxMindsFormat() throws IOException {
        Path file = folder.resolve("countries.mmdb");
        var networks =
                Map.of(
                        Network.parse("192.0.2.0/24"), "DE",
                        Network.parse("198.51.100.128/25"), "FR");
        Files.write(file, CountryFile.of(networks));
        Countries countries = Countries.read(file);
        assertEquals(Optional.of("DE"), countries.of(InetAddress.ofLiteral("192.0.2.7")));
        assertEquals(Optional.of("FR"), countries.of(InetAddress.ofLiteral("198.51.100.200")));
        assertEquals(Optional.empty(), countries.of(InetAddress.ofLiteral("198.51.100.7")));
    }

    @Test
    void refusesOtherFiles() throws IOException {
        Path file = folder.resolve("countries.csv");
        Files.writeString(file, "192.0.2.0/24,DE");
        assertThrows(IOException.class, () -> Countries.read(file));
    }
}
