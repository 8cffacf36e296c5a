package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid and invalid FETCH responses of the other server. */
class RemoteConnectionTest {
    private final List<RemoteMessage> messages = new ArrayList<>();
    private final List<String> invalidFlags = new ArrayList<>();

    @Test
    void keepsTheTimeZoneOfInternalDate() throws IOException {
        fetch(
                """
                * 3 EXISTS
                * 1 FETCH (FLAGS (\\Seen))
                * 2 FETCH (INTERNALDATE " 2-Jan-2023 10:00:00 +0530" BODY[] {12}
                Subject: (
                 UID 7 FLAGS (\\Seen \\Recent $Later \\Odd))
                """);
        assertEquals(
                List.of(
                        new RemoteMessage(
                                new Uid(7),
                                0,
                                Optional.of(
                                        InternalDate.of(
                                                OffsetDateTime.parse("2023-01-02T10:00:00+05:30"))),
                                Flags.of(Flag.SEEN, Flag.of("$Later")),
                                Optional.of(
                                        Octets.copyOf(
                                                "Subject: (\r\n"
                                                        .getBytes(StandardCharsets.US_ASCII))),
                                new RemoteMessage.Numbers(2, 0, Optional.empty()))),
                messages);
        assertEquals(List.of("\\Odd"), invalidFlags);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* 1 FETCH",
                "* 1 FETCH (",
                "* 1 FETCH (UID 1 BODY[] {2147483647}",
                "* 1 FETCH (UID 1 BODY[] {2147483640}",
                "* 1 FETCH (UID 1 FLAGS (\\Seen",
                "* 1 FETCH (UID 1 BODY[",
                "* 1 FETCH (UID 1 SNOW (1 2))",
                "* 1 FETCH (UID 1 BODY[] \"",
                "* BYE too many users",
            })
    void treatsAnInvalidResponseAsAConnectionFailure(String answer) {
        assertThrows(IOException.class, () -> fetch(answer + "\n"));
        assertEquals(List.of(), messages);
    }

    @Test
    void logsInWithUtf8WhereThereIsNoAuthPlain() throws IOException {
        var login = new RemoteLogin("michał", Optional.empty(), Secret.of("łódź"));
        try (var server = new ScriptedServer("", Map.of("LOGIN", ""));
                RemoteConnection _ = RemoteConnection.open(server.server(), login)) {
            assertEquals("LOGIN {7}michał {7}łódź", server.lastLogin());
        }
    }

    @Test
    void refusesAnAddressThatIsNotAllowed() throws IOException {
        try (var server = new ScriptedServer("", Map.of("LOGIN", ""))) {
            var checks = new AtomicInteger();
            RemoteServer changing = server.server().within(_ -> checks.incrementAndGet() == 1);
            // As a name that resolves to another address the second time.
            assertThrows(
                    ServerRefusedException.class,
                    () -> RemoteConnection.open(changing, ScriptedServer.LOGIN));
            assertThrows(ServerRefusedException.class, () -> new LineConnection(changing));
            assertEquals("", server.lastLogin());
        }
    }

    private void fetch(String answer) throws IOException {
        try (var server = new ScriptedServer("", Map.of("UID FETCH", answer));
                RemoteConnection connection = server.connect()) {
            connection.fetch(UidSet.of(new Uid(1)), "(X)", messages::add, invalidFlags::add);
        }
    }
}
