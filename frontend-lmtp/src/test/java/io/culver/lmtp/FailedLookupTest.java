package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.file.FailedWrites;
import io.culver.file.TemporaryDirectory;
import io.culver.lmtp.filter.RedirectSender;
import io.culver.lmtp.filter.SieveFilter;
import io.culver.lmtp.limits.LmtpLimits;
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
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.FilterOffer;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.testkit.Eventually;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names are at the node of their first letter, and the node "b" has no store. */
class FailedLookupTest {
    private final List<String> lookedUp = new CopyOnWriteArrayList<>();
    private final CountDownLatch together = new CountDownLatch(LmtpLimits.LOOKUPS);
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
            if (address.value().startsWith("at-once")) {
                together.countDown();
                Eventually.eventually(() -> together.getCount() == 0);
            }
            return address.value().contains("unknown")
                    ? Optional.empty()
                    : Optional.of(
                            new Recipient(new AccountId(UUID.randomUUID()), address, "", false));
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
        public void storeBeyondQuota(AccountId account, OpId delivery, Content message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void keepForwarded(AccountId account, OpId delivery, Content message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isOfAccount(String address) {
            return false;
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
        public List<FilterMail.Permit> permit(Recipient recipient, List<FilterMail> mails) {
            return mails.stream().map(_ -> FilterMail.Permit.GRANTED).toList();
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
        assertEquals(List.of("451", "250", "451"), repliesTo(List.of("bob", "ada", "bea")));
        assertEquals(List.of("ada@x.org", "bob@x.org"), lookedUp.stream().sorted().toList());
    }

    @Test
    void recipientsThatArriveTogetherAreLookedUpTogether() {
        List<String> names = new ArrayList<>(List.of("ada", "at-once-unknown"));
        IntStream.range(1, LmtpLimits.LOOKUPS).forEach(it -> names.add("at-once-" + it));
        names.addAll(List.of("ann", "a-unknown", "bob", "ann"));

        List<String> expected =
                names.stream()
                        .map(it ->
                                it.contains("unknown") ? "550" : it.equals("bob") ? "451" : "250")
                        .toList();
        assertEquals(expected, repliesTo(names));
    }

    private List<String> repliesTo(List<String> names) {
        var store = new TwoNodes();
        var meters = new SimpleMeterRegistry();
        Clock clock = Clock.systemUTC();
        String commands =
                names.stream()
                        .map(it -> "RCPT TO:<" + it + "@x.org>\r\n")
                        .collect(Collectors.joining("", "LHLO x\r\nMAIL FROM:<>\r\n", "QUIT\r\n"));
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
                            new TemporaryDirectory(folder, () -> true),
                            new FailedWrites(),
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
        return codes.subList(codes.size() - names.size() - 1, codes.size() - 1);
    }
}
