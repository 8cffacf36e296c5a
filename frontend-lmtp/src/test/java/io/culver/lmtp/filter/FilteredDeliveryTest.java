package io.culver.lmtp.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.lmtp.DeliveryHost;
import io.culver.lmtp.relay.AutomaticReply;
import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.DeliveryResult;
import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.Recipient;
import io.culver.lmtp.store.ShortContent;
import io.culver.model.AccountId;
import io.culver.model.FiledMessage;
import io.culver.model.Flags;
import io.culver.model.ListedMailbox;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.SpecialUse;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.FilterOffer;
import io.culver.model.sieve.FilteredAccount;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** What becomes of a message, also if an action fails. */
class FilteredDeliveryTest {
    private static final String MAIL =
            """
            From: ada@example.com
            To: me@example.org
            Subject: harbour

            Text
            """;

    private static final List<String> KEPT = List.of("store INBOX", "notice", "remember 1");

    private static final FilterConfig CONFIG =
            DeliveryHost.filters("", new RedirectSender.Original());

    private final Set<String> seen = new HashSet<>();
    private final Recipient recipient =
            new Recipient(new AccountId(UUID.randomUUID()), new LoginName("me"), "lists", false);
    private final Logger log = (Logger) LoggerFactory.getLogger(RecipientActions.class);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final List<String> notices = new ArrayList<>();
    private final Steps steps = new Steps();

    @BeforeEach
    void listen() {
        logged.start();
        log.setLevel(Level.INFO);
        log.setAdditive(false);
        log.addAppender(logged);
    }

    @AfterEach
    void stopListening() {
        log.detachAppender(logged);
        log.setAdditive(true);
        log.setLevel(null);
    }

    /** The reasons of the failures that were logged for this account. */
    private List<String> failures() {
        synchronized (logged) {
            return logged.list.stream()
                    .map(ILoggingEvent::getKeyValuePairs)
                    .filter(facts -> facts.getFirst().value.equals(recipient.account()))
                    .map(facts -> String.valueOf(facts.getLast().value))
                    .toList();
        }
    }

    /** A store and a relay that record their steps. Those in {@code refused} fail. */
    private final class Steps implements MailStore, Relay.Connection {
        private final List<String> done = new CopyOnWriteArrayList<>();
        private final Map<String, MailError> refused = new HashMap<>();

        private Optional<FilteredAccount> account = Optional.empty();

        private void step(String text) {
            if (refused.containsKey(text)) {
                throw new MailException(refused.get(text), text + " is refused");
            }
            done.add(text);
        }

        @Override
        public Optional<Recipient> find(LoginName address) {
            throw new UnsupportedOperationException();
        }

        @Override
        public DeliveryResult deliver(
                Recipient recipient, OpId delivery, Content message, FilterOffer offer) {
            return new DeliveryResult.NeedsFilter(account.orElseThrow());
        }

        @Override
        public Optional<FiledMessage> store(
                AccountId account,
                MailboxName mailbox,
                Flags flags,
                OpId id,
                Content message,
                Optional<FiledMessage> original) {
            var text = new StringBuilder();
            message.read(piece -> text.append(new String(piece, StandardCharsets.UTF_8)));
            if (text.toString().equals(MAIL)) {
                step("store " + mailbox + (flags.isEmpty() ? "" : " " + flags));
            } else {
                step("notice");
                notices.add(text.toString());
            }
            return Optional.empty();
        }

        @Override
        public void storeBeyondQuota(AccountId account, OpId id, Content message) {
            store(account, MailboxName.INBOX, Flags.NONE, id, message, Optional.empty());
        }

        @Override
        public void keepForwarded(AccountId account, OpId id, Content message) {
            step("keep as deleted");
        }

        @Override
        public boolean isOfAccount(String address) {
            return false;
        }

        @Override
        public void create(AccountId account, MailboxName mailbox, Optional<SpecialUse> use) {
            step("create " + mailbox);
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
        public List<FilterMail.Permit> permit(Recipient recipient, List<FilterMail> mails) {
            return mails.stream().map(_ -> FilterMail.Permit.GRANTED).toList();
        }

        @Override
        public void note(AccountId account, Undelivered mail) {}

        /** Whether another front end remembers each id first. */
        boolean isOvertaken;

        @Override
        public boolean rememberIfNew(AccountId account, String key, Duration time) {
            boolean isNew = !seen.contains(key) && !isOvertaken;
            remember(account, Map.of(key, time));
            return isNew;
        }

        @Override
        public void remember(AccountId account, Map<String, Duration> ids) {
            step("remember " + ids.size());
            seen.addAll(ids.keySet());
            seen.removeIf(key -> Duration.ZERO.equals(ids.get(key)));
        }

        @Override
        public void offer(Relay.Forward mail) {
            step("offer " + mail.recipient());
        }

        @Override
        public void forward(Relay.Forward mail) {
            step("redirect " + mail.recipient());
        }

        @Override
        public void reply(AutomaticReply reply) {
            step("reply " + reply.to());
        }

        @Override
        public void close() {}
    }

    private static ListedMailbox mailbox(String name, Optional<SpecialUse> use) {
        return new ListedMailbox(
                new MailboxName(name), Optional.of(new MailboxId(name.length())), use, true);
    }

    /** Returns what was done. */
    private List<String> deliver(String script) {
        steps.done.clear();
        var account =
                new FilteredAccount(
                        script,
                        Map.of("included", "require \"fileinto\"; fileinto \"Lists\";"),
                        List.of(
                                mailbox("INBOX", Optional.empty()),
                                mailbox("Lists", Optional.empty()),
                                mailbox("Spam", Optional.of(SpecialUse.JUNK))),
                        Optional.empty(),
                        MailboxName.INBOX,
                        seen,
                        Optional.empty());
        steps.account = Optional.of(account);
        var mail =
                new Arrival(
                        "ada@example.com",
                        "me+lists@example.org",
                        recipient,
                        "127.0.0.1",
                        new OpId(UUID.randomUUID()),
                        false,
                        false,
                        new ShortContent(MAIL.getBytes(StandardCharsets.UTF_8)));
        // Closing the outbox waits for automatic replies.
        try (var outbox = new Outbox(() -> steps, new SimpleMeterRegistry());
                var filter = new SieveFilter(CONFIG, steps, outbox, Clock.systemUTC())) {
            if (filter.deliver(mail, () -> {}) instanceof FilterResult.Refused refused) {
                steps.done.add("refuse: " + refused.reason());
            }
        }
        return List.copyOf(steps.done);
    }

    @Test
    void knowsTheAccount() {
        assertEquals(List.of("store Lists"), deliver("require \"include\"; include \"included\";"));
        assertEquals(
                List.of("store Spam"),
                deliver(
                        """
                        require ["fileinto", "special-use", "mailbox"];
                        if mailboxexists "Spam" { fileinto :specialuse "\\\\Junk" "Other"; }
                        """));
    }

    @Test
    void storesBeforeItSends() {
        assertEquals(
                List.of(
                        "offer a@example.net",
                        "create New",
                        "store New",
                        "store Lists [\\Seen]",
                        "redirect a@example.net"),
                deliver(
                        """
                        require ["fileinto", "mailbox", "imap4flags", "copy"];
                        redirect :copy "a@example.net";
                        fileinto :create "New";
                        fileinto :create :flags "\\\\Seen" "Lists";
                        """));
        assertEquals(List.of("refuse: no"), deliver("require \"reject\"; reject \"no\";"));
        assertEquals(List.of(), deliver("discard;"));
        assertEquals(List.of(), failures());
    }

    @Test
    void keepsTheMessageIfTheScriptFails() {
        assertEquals(KEPT, deliver("discard"));
        assertEquals(List.of("store INBOX"), deliver("discard"));
        assertEquals(KEPT, deliver("keep"));
        assertEquals(3, failures().size());
        assertTrue(notices.getFirst().contains("The script: line 1, column 8: expected"));
    }

    @Test
    void keepsTheMessageIfAnActionFails() {
        steps.refused.put("store New", MailError.NO_SUCH_TARGET);
        steps.refused.put("store INBOX [\\Seen]", MailError.LIMIT);
        steps.refused.put("offer a@example.net", MailError.CANNOT);

        assertEquals(KEPT, deliver("require \"fileinto\"; fileinto \"New\";"));
        assertEquals(KEPT, deliver("require \"imap4flags\"; keep :flags \"\\\\Seen\";"));
        assertEquals(KEPT, deliver("redirect \"a@example.net\";"));
        assertEquals(
                List.of(
                        "store New is refused",
                        "store INBOX [\\Seen] is refused",
                        "offer a@example.net is refused"),
                failures());
    }

    /** The MTA sends the message again, and nothing has been sent to others yet. */
    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "OUTCOME_UNKNOWN", "OVER_QUOTA"})
    void failsIfTheAccountCannotTakeTheMessage(MailError error) {
        steps.refused.put("store Lists", error);
        String script =
                "require [\"fileinto\", \"copy\"]; redirect :copy \"a@example.net\";"
                        + "fileinto \"Lists\";";
        MailException refusal = assertThrows(MailException.class, () -> deliver(script));
        assertEquals(error, refusal.error());
        assertEquals(List.of("offer a@example.net"), steps.done);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "OUTCOME_UNKNOWN", "OVER_QUOTA", "CORRUPTION", "TOO_BIG"})
    void acceptsTheMessageOnceACopyIsStored(MailError error) {
        steps.refused.put("store Lists", error);
        steps.refused.put("store INBOX", error);

        assertEquals(
                List.of(
                        "offer a@example.net",
                        "store Spam",
                        "redirect a@example.net",
                        "notice",
                        "remember 1"),
                deliver(
                        """
                        require "fileinto";
                        fileinto "Spam"; fileinto "Lists"; redirect "a@example.net";
                        """));
        assertTrue(notices.getFirst().contains("Storing it in Lists: store Lists is refused"));
    }

    @Test
    void acceptsTheMessageIfARedirectAndInboxFailAfterACopy() {
        steps.refused.put("redirect a@example.net", MailError.UNAVAILABLE);
        steps.refused.put("store INBOX", MailError.OVER_QUOTA);

        assertEquals(
                List.of("offer a@example.net", "store Lists", "notice", "remember 1"),
                deliver("require \"fileinto\"; fileinto \"Lists\"; redirect \"a@example.net\";"));
    }

    @Test
    void keepsAMessageAsDeletedMailBeforeItIsForwarded() {
        String script = "redirect \"a@example.net\";";
        assertEquals(
                List.of("offer a@example.net", "keep as deleted", "redirect a@example.net"),
                deliver(script));

        steps.refused.put("keep as deleted", MailError.UNAVAILABLE);
        assertThrows(MailException.class, () -> deliver(script));
        assertEquals(List.of("offer a@example.net"), steps.done);

        steps.refused.put("keep as deleted", MailError.INVALID); // by a node of 0.7
        assertEquals(List.of("offer a@example.net", "redirect a@example.net"), deliver(script));
    }

    /** RFC 5228 §2.10.6 */
    @Test
    void reportsWhatFailedAndWhatWasDone() {
        steps.refused.put("redirect b@example.net", MailError.UNAVAILABLE);

        deliver("redirect \"a@example.net\"; redirect \"b@example.net\";");

        String text =
                """
                    Sender: <ada@example.com>
                    Subject: harbour

                What failed:

                    Redirecting it to b@example.net: redirect b@example.net is refused

                What was done with the message:

                    It was redirected to a@example.net.
                    It was stored in INBOX.
                """;
        assertTrue(notices.getFirst().contains(text.replace("\n", "\r\n")), notices.getFirst());
    }

    @Test
    void deliversTheMessageAlsoIfItsNoticeFails() {
        steps.refused.put("notice", MailError.OVER_QUOTA);
        assertEquals(List.of("store INBOX"), deliver("discard"));
    }

    /** Otherwise the message would count as a duplicate when it comes again. */
    @Test
    void remembersNothingOfADeferredMessage() {
        steps.refused.put("offer a@example.net", MailError.UNAVAILABLE);
        String script =
                "require \"duplicate\"; if not duplicate :uniqueid \"1\" { redirect \"a@example.net\"; }";
        assertThrows(RedirectDeferredException.class, () -> deliver(script));
        assertEquals(List.of(), steps.done);
    }

    /** RFC 5230 §4.2 */
    @Test
    void repliesOnceToEachSender() {
        String away = "require \"vacation\"; vacation \"away\";";
        steps.refused.put("reply ada@example.com", MailError.UNAVAILABLE);
        assertEquals(List.of("store INBOX", "remember 1", "remember 1"), deliver(away));

        steps.refused.clear();
        assertEquals(List.of("store INBOX", "remember 1", "reply ada@example.com"), deliver(away));
        assertEquals(List.of("store INBOX"), deliver(away));
        assertEquals(
                List.of("store INBOX", "remember 1", "reply ada@example.com"),
                deliver(away.replace("away\"", "back soon\"")));
    }

    @Test
    void leavesTheReplyToTheFrontEndThatWasFirst() {
        steps.isOvertaken = true;
        assertEquals(
                List.of("store INBOX", "remember 1"),
                deliver("require \"vacation\"; vacation \"away\";"));
    }

    @Test
    void doesNotRepeatAReplyThatMayHaveBeenSent() {
        String away = "require \"vacation\"; vacation \"away\";";
        steps.refused.put("reply ada@example.com", MailError.OUTCOME_UNKNOWN);
        deliver(away);
        assertEquals(List.of("store INBOX"), deliver(away));
    }

    /** RFC 5429 §2.2 */
    @Test
    void sendsReasonsThatTheMtaCannotTake() {
        assertEquals(
                List.of("reply ada@example.com"),
                deliver("require \"reject\"; reject \"später\";"));
        assertEquals(
                List.of("refuse: später"), deliver("require \"ereject\"; ereject \"später\";"));

        steps.refused.put("reply ada@example.com", MailError.UNAVAILABLE);
        assertEquals(List.of("refuse: später"), deliver("require \"reject\"; reject \"später\";"));
    }

    @Test
    void notifiesAfterItHasStored() {
        String script = "require \"enotify\"; notify \"mailto:a@example.net\";";
        assertEquals(List.of("store INBOX", "redirect a@example.net"), deliver(script));

        steps.refused.put("redirect a@example.net", MailError.UNAVAILABLE);
        assertEquals(List.of("store INBOX"), deliver(script));

        steps.refused.put("redirect a@example.net", MailError.CANNOT);
        assertEquals(KEPT, deliver(script));
        assertTrue(notices.getFirst().contains("The notification to a@example.net"));

        steps.refused.clear();
        steps.refused.put("store INBOX", MailError.UNAVAILABLE);
        assertThrows(MailException.class, () -> deliver(script));
        assertEquals(List.of(), steps.done);
    }

    @Test
    void discardsDuplicates() {
        String script = "require \"duplicate\"; if duplicate :uniqueid \"1\" { discard; }";
        assertEquals(List.of("store INBOX", "remember 1"), deliver(script));
        assertEquals(List.of(), deliver(script));
    }
}
