package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address that the demo gives its console. */
class DemoConsoleTest {
    private static final String ADDRESS = "culver.console.address";
    private static final String PORT = "culver.http.port";

    private final Map<String, Object> keys =
            new HashMap<>(Map.of("culver.http.enabled", true, PORT, 8443));

    @ParameterizedTest
    @CsvSource({
        "culver.imap.address, 127.0.0.1, http://127.0.0.1:8443",
        "culver.imap.address, 0.0.0.0, http://127.0.0.1:8443",
        "culver.imap.address, ::1, http://localhost:8443",
        "culver.imap.address, 127.0.0.2, https://127.0.0.2:8443",
        "culver.http.address, 127.0.0.3, https://127.0.0.3:8443"
    })
    void isWhereHttpListens(String key, String value, String address) {
        keys.put(key, value);
        DemoConsole.addAddress(keys);
        assertEquals(address, keys.get(ADDRESS));
    }

    @Test
    void picksAPortOnWhichAServerCanListen() throws IOException {
        keys.put(PORT, 0);
        DemoConsole.addAddress(keys);
        int port = (Integer) Objects.requireNonNull(keys.get(PORT));
        assertNotEquals(0, port);
        assertEquals("http://127.0.0.1:" + port, keys.get(ADDRESS));
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    @ParameterizedTest
    @CsvSource({
        "culver.console.address, https://mail.example.org",
        "culver.console.address, ''",
        "culver.http.enabled, false",
        "culver.http.port, -1"
    })
    void changesNothingWithThisSettingOfTheUser(String key, String value) {
        keys.put(key, value);
        Map<String, Object> before = Map.copyOf(keys);
        DemoConsole.addAddress(keys);
        assertEquals(before, keys);
    }
}
