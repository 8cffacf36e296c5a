package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.Uid;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Servers that do not send the messages that they list. */
class MessageBatchTest {
    private static final long VALIDITY = 5;
    private static final String EXAMINED = "* OK [UIDVALIDITY 5] as listed\n";

    private final List<String> reports = new ArrayList<>();

    @Test
    void reportsUnsentMessagesButNotExpungedOnes() throws IOException {
        read(
                Map.of(
                        "EXAMINE", EXAMINED,
                        "UID FETCH 1:3 (UID FLAGS", "* 1 FETCH (UID 1 BODY[] \"one\")\n",
                        "UID FETCH 2 (UID)", "* 2 FETCH (UID 2)\n"),
                100);
        assertEquals(
                List.of("Work, UID 1", "Work, UID 2: the server lists it, but does not send it"),
                reports);
    }

    @Test
    void doesNotFetchTooLargeMessages() throws IOException {
        read(Map.of(), MailSource.MAX_MESSAGE.octets() + 1);
        assertEquals(3, reports.size());
        assertEquals(
                "Work, UID 1: its 268435457 octets are more than the limit of 268435456",
                reports.getFirst());
    }

    @Test
    void failsIfTheUidValidityChanges() {
        assertThrows(
                MessageFetch.ChangedException.class,
                () -> read(Map.of("EXAMINE", "* OK [UIDVALIDITY 6] anew\n"), 100));
        assertEquals(List.of(), reports);
    }

    @Test
    void recordsNoMessageThatTheAccountHasRefused() throws IOException {
        String sent = "* 1 FETCH (UID 1 BODY[] \"one\")\n* 2 FETCH (UID 2 BODY[] \"two\")\n";
        MessageBatch batch =
                read(Map.of("EXAMINE", EXAMINED, "UID FETCH 1:3 (UID FLAGS", sent), 100);
        assertEquals(2, batch.fetched(Set.of()).size());
        assertEquals(1, batch.fetched(Set.of(reports.getFirst())).size());
    }

    private MessageBatch read(Map<String, String> answers, long size) throws IOException {
        var listener = new CollectingListener(reports);
        List<RemoteMessage> listed = new ArrayList<>();
        for (int uid = 1; uid <= 3; uid++) {
            listed.add(
                    new RemoteMessage(
                            new Uid(uid),
                            size,
                            Optional.empty(),
                            Flags.NONE,
                            Optional.empty(),
                            new RemoteMessage.Numbers(0, 0, Optional.empty())));
        }
        try (var server = new ScriptedServer("", answers);
                var mail =
                        new RemoteMail(
                                server.server(), ScriptedServer.LOGIN, Duration.ZERO, listener)) {
            var folder = new RemoteFolder("Work", "Work", Optional.empty(), true);
            var batch =
                    new MessageBatch(
                            mail,
                            folder,
                            VALIDITY,
                            listed,
                            new RenumberedMessages(List.of()),
                            listener);
            batch.read(new ReportingVisitor());
            batch.throwFailure();
            return batch;
        }
    }

    private final class ReportingVisitor implements MailVisitor {
        @Override
        public void folder(FoundFolder folder) {}

        @Override
        public void message(FoundMessage message) {
            assertEquals(new DataSize(3), new DataSize(message.octets().size()));
            reports.add(message.where());
        }

        @Override
        public void damaged(String where, String reason) {}

        @Override
        public void progress(long octets) {}
    }
}
