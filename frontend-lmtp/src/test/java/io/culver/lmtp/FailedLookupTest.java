package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.lmtp.filter.RedirectSender;
import io.culver.lmtp.filter.SieveFilter;
import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.session.ClientConnection;
import io.culver.lmtp.session.Deliveries;
import io.culver.lmtp.session.LmtpSession;
import io.culver.lmtp.session.SessionContext;
import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.DeliveryResult;
import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.Recipient;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.FiledMessage;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Neighbour;
import io.culver.model.OpId;
import io.culver.model.SpecialUse;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilterOffer;
import io.culver.proto.dialogue.DialogueRules;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names are at the node of their first letter, and the node "b" has no store. */
class FailedLookupTest {
    private final List<String> lookedUp = new ArrayList<>();
    private final ByteArrayOutputStream replies = new ByteArrayOutputStream();

    @TempDir private Path folder;

    private final class TwoNodes implements MailStore {
        @Override
        public String nodeOf(LoginName address) {
            return address.value().substring(0, 1);
        }

        @Override
        public Optional<Recipient> find(LoginName address) {
            lookedUp.add(address.value());
            if (nodeOf(address).equals("b")) {
                throw Neighbour.STORE.failure();
            }
            return Optional.of(new Recipient(new AccountId(UUID.randomUUID()), ""));
        }

        @Override
        public boolean maySend(AccountId account, String own, String address) {
            return own.equals(address);
        }

        @Override
        public Optional<LoginName> loginOf(AccountId account, String own) {
            return Optional.empty();
        }

        @Override
        public List<String> expand(String address) {
            return List.of();
        }

        @Override
        public DeliveryResult deliver(
                Recipient recipient, OpId delivery, Content message, FilterOffer offer) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<FiledMessage> store(
                AccountId account,
                MailboxName mailbox,
                Flags flags,
                OpId delivery,
                Content message,
                Optional<FiledMessage> original) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void create(AccountId account, MailboxName mailbox, Optional<SpecialUse> use) {}

        @Override
        public void remember(AccountId account, Map<String, Duration> seen) {}

        @Override
        public boolean rememberIfNew(AccountId account, String key, Duration time) {
            return true;
        }

        @Override
        public void note(AccountId account, Undelivered mail) {}
    }

    /** Sends all its commands at once. */
    private final class Client implements ClientConnection {
        private final String commands;

        Client(String commands) {
            this.commands = commands;
        }

        @Override
        public InetAddress client() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public boolean canStartTls() {
            return false;
        }

        @Override
        public void startTls() {}

        @Override
        public void write(byte[] reply) {
            replies.writeBytes(reply);
        }

        @Override
        public void flush() {}

        @Override
        public byte[] read(boolean isBetweenCommands) {
            return commands.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public void close() {}
    }

    @Test
    void onlyTheLaterRecipientsOfTheSameNodeAreDeferred() {
        var store = new TwoNodes();
        var meters = new SimpleMeterRegistry();
        Clock clock = Clock.systemUTC();
        String commands =
                "LHLO x\r\nMAIL FROM:<>\r\nRCPT TO:<bob@x.org>\r\nRCPT TO:<ada@x.org>\r\nRCPT TO:<bea@x.org>\r\nQUIT\r\n";
        try (var outbox = new Outbox(new KeptMail(), meters);
                var deliveries =
                        new Deliveries(
                                store,
                                new SieveFilter(
                                        DeliveryHost.filters("", new RedirectSender.Original()),
                                        store,
                                        outbox,
                                        clock),
                                false,
                                meters)) {
            var context =
                    new SessionContext(
                            "mail",
                            DataSize.ofMebibytes(1),
                            folder,
                            new Semaphore(0),
                            List.of(),
                            store,
                            deliveries,
                            new DialogueRules(clock),
                            () -> new OpId(UUID.randomUUID()),
                            clock);
            new LmtpSession(context, new Client(commands), false).run();
        }

        List<String> codes =
                replies.toString(StandardCharsets.US_ASCII)
                        .lines()
                        .map(it -> it.substring(0, 3))
                        .toList();
        assertEquals(
                List.of("451", "250", "451", "221"), codes.subList(codes.size() - 4, codes.size()));
        assertEquals(List.of("bob@x.org", "ada@x.org"), lookedUp);
    }
}
