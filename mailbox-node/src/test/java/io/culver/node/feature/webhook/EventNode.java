package io.culver.node.feature.webhook;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Network;
import io.culver.model.OpId;
import io.culver.model.Origin;
import io.culver.model.QuotaLimits;
import io.culver.model.SearchCriteria;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.PastLogins;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.feature.webhook.codec.ReceiverCodec;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.ConsoleConfig;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.audit.AuditTopic;
import io.culver.node.frame.walk.WalkTopic;
import io.culver.testkit.net.WebhookServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A mailbox node with the operations for events. It may call addresses on loopback. */
final class EventNode implements AutoCloseable {
    static final OutsideAddresses LOOPBACK =
            new OutsideAddresses(List.of(Network.parse("127.0.0.0/8")));

    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final MailboxService service;
    final WebhookTopic topic;
    final AccessTopic access;
    final OperationDispatcher dispatcher;
    private boolean isClosed;

    EventNode(Store store, Clock clock) {
        this(store, clock, LOOPBACK);
    }

    EventNode(Store store, Clock clock, OutsideAddresses outside) {
        var config =
                new MailboxServiceConfig(
                        AccountsConfig.of(1).withCheapHashes(),
                        DataSize.ofMebibytes(64),
                        MailboxServiceConfig.RETENTION,
                        0,
                        0,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false);
        service =
                new MailboxService(
                        config,
                        store,
                        Optional.empty(),
                        new NoSearch(),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                clock,
                                new SecureRandom(),
                                meters,
                                TracerProvider.noop().get("test")));
        topic =
                WebhookTopic.of(
                        service, outside, WalkTopic.of(service, Optional.empty()).accounts());
        access =
                AccessTopic.of(
                        service,
                        topic,
                        _ -> false,
                        AuditTopic.of(service, () -> true).trail(),
                        ThrottleLimits.STANDARD,
                        List.of(),
                        ConsoleConfig.STANDARD);
        dispatcher =
                new OperationDispatcher(
                        accounts(),
                        service.accounts().store().directory(),
                        service.node().peers(),
                        Optional.empty());
        dispatcher.add(WebhookTopic.COMMANDS, topic);
        dispatcher.add(AccessTopic.COMMANDS, access);
        topic.start();
        topic.rounds().forEach(service.node().rounds()::start);
    }

    private static final class NoSearch implements TextSearch {
        @Override
        public TextSearch.Answer query(
                AccountId account,
                List<SearchCriteria> criteria,
                ModSeq minSeq,
                Duration patience,
                Supplier<Optional<TextSearch.Answer>> scan) {
            throw new AssertionError("nothing is searched");
        }

        @Override
        public void advance(AccountId account, ModSeq seq) {}
    }

    @CanIgnoreReturnValue
    <R extends Record> R run(Operation<?, R> operation) {
        return dispatcher.run(operation, Caller.OPERATOR);
    }

    Call<WebhookTopic> callBy(Caller caller) {
        return dispatcher.call(topic, caller);
    }

    Accounts accounts() {
        return service.accounts().accounts();
    }

    AccountId add(String login) {
        return accounts().findOrAdd(new LoginName(login)).account();
    }

    AccountOwners owners() {
        return service.mail().owners();
    }

    /** Delivers a message for each subject, in one change. */
    void deliver(AccountId account, String... subjects) {
        CallOrigin.of(new Origin.Delivery("test"))
                .run(() -> {
                    Upload upload = appends().begin(account, newAttempt(), MailboxName.INBOX);
                    Stream.of(subjects).forEach(it -> write(upload, it));
                    upload.commit();
                });
    }

    AppendMessages appends() {
        return service.mail().appends();
    }

    static void write(Upload upload, String subject) {
        byte[] message = message(subject);
        upload.start(new DataSize(message.length), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(message));
    }

    static byte[] message(String subject) {
        return ("From: Eve <eve@example.com>\r\nSubject: " + subject + "\r\n\r\nText\r\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    static Attempt newAttempt() {
        return Attempt.first(new OpId(UUID.randomUUID()));
    }

    MailboxState mailbox(AccountId account, String name) {
        return owners().owner(account).current().requireMailbox(new MailboxName(name));
    }

    void execute(AccountId account, Request request) {
        owners().owner(account).execute(newAttempt(), request);
    }

    /** This and the following methods change all messages of a mailbox. */
    void flag(AccountId account, String name, Flag flag) {
        MailboxState all = mailbox(account, name);
        execute(
                account,
                new Request.StoreFlags(
                        all.id(), all.messages().uids(), new FlagChange.Add(Flags.of(flag))));
    }

    void move(AccountId account, String from, String to) {
        MailboxState all = mailbox(account, from);
        execute(
                account,
                new Request.MoveMessages(all.id(), all.messages().uids(), new MailboxName(to)));
    }

    void copy(AccountId account, String from, String to) {
        MailboxState all = mailbox(account, from);
        execute(
                account,
                new Request.CopyMessages(all.id(), all.messages().uids(), new MailboxName(to)));
    }

    void empty(AccountId account, String name) {
        MailboxState all = mailbox(account, name);
        execute(
                account,
                new Request.RemoveMessages(all.id(), all.uidValidity(), all.messages().uids()));
    }

    /** A login from a new network after enough wrong passwords. */
    void raiseAlarm(String login, int network) {
        var user = new LoginName(login);
        var identity = new Identity(accounts().find(user), user, Identity.PASSWORD);
        LoginHistory history = service.accounts().loginHistory();
        long before = history.alarms(identity.account()).last();
        for (int i = 0; before == 0 && i < LoginHistoryLimits.ALARMING_GUESSES; i++) {
            assertThrows(
                    MailException.class,
                    () ->
                            history.record(
                                    from(user, 255),
                                    _ -> {
                                        throw new MailException(
                                                MailError.AUTHENTICATION_FAILED, "Wrong password");
                                    }));
        }
        history.flush();
        eventually(() ->
                history.list(identity.account()).stream().mapToLong(PastLogins::count).sum()
                        >= LoginHistoryLimits.ALARMING_GUESSES);
        history.record(from(user, network), _ -> identity);
        eventually(() -> history.alarms(identity.account()).last() > before);
    }

    /** The address is only recorded. RFC 3849 */
    private static LoginRequest from(LoginName user, int network) {
        var client =
                new LoginClient(
                        InetAddress.ofLiteral("2001:db8:" + network + "::1"), "PLAIN", "", "");
        return new LoginRequest(
                Credential.password(user, Secret.of("secret")), Optional.empty(), client);
    }

    /** A domain that is empty stands for all. */
    static Optional<DomainName> domain(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(new DomainName(name));
    }

    void addFetching(String name, String domain, EventKind... kinds) {
        run(
                new AddReceiver(
                        new ReceiverName(name), domain(domain), List.of(kinds), Optional.empty()));
    }

    /** Stores a receiver as version 0.3 does. */
    void addOfLastRelease(String name, String domain, Optional<URI> address) {
        var receiver =
                new EventReceiver(
                        new EventReceiver.Name(name, domain(domain)),
                        256,
                        Set.of(EventKind.ARRIVED),
                        address,
                        Secret.of("key"),
                        Instant.EPOCH,
                        false,
                        Optional.empty(),
                        false);
        service.accounts().names().recordAll(_ -> true);
        assertTrue(
                service.accounts()
                        .store()
                        .registry()
                        .add(
                                new Registry.Row(
                                        "receiver",
                                        receiver.name().toString(),
                                        ReceiverCodec.encode(receiver))));
        topic.receivers().awaitNotice(receiver);
    }

    /** Returns the secret. */
    @CanIgnoreReturnValue
    String addCalled(String name, String domain, WebhookServer server, EventKind... kinds) {
        var address = Optional.of(new ReceiverAddress(server.address().toString()));
        return TextForms.format(
                run(new AddReceiver(
                                new ReceiverName(name), domain(domain), List.of(kinds), address))
                        .secret()
                        .orElseThrow());
    }

    ShowReceiver.Shown show(String name, String domain) {
        return run(new ShowReceiver(new ReceiverName(name), domain(domain)));
    }

    void awaitNoBacklog(String name, String domain) {
        eventually(() ->
                meters.get("culver_events_waiting_accounts").gauge().value() == 0
                        && show(name, domain).waitingAccounts() == 0);
    }

    /** All pages. */
    List<Event> list(String login, Optional<Long> since, boolean alarms) {
        var first =
                new ListEvents(
                        new LoginName(login), since, alarms, Optional.empty(), Optional.empty());
        return Pages.joined(first, this::run).events();
    }

    /** The events of a call. */
    static List<Event> events(WebhookServer.Call call) {
        return RecordJson.readResult(SignedCall.Payload.class, call.body()).data();
    }

    /** The essence of each event, such as {@code moved Trash 1}. */
    static List<String> told(List<Event> events) {
        return events.stream()
                .map(it ->
                        TextForms.format(it.kind())
                                + it.message()
                                        .map(message ->
                                                " "
                                                        + message.mailbox().value()
                                                        + " "
                                                        + message.uid())
                                        .orElse(""))
                .toList();
    }

    /** The account and subject of each message that has arrived. */
    static List<String> subjects(List<Event> events) {
        return events.stream()
                .flatMap(it ->
                        it
                                .message()
                                .flatMap(Event.Message::subject)
                                .map(subject -> it.account() + " " + subject)
                                .stream())
                .toList();
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            service.leave();
            service.node().threads().stopBackgroundWork();
            topic.close();
            service.close();
        }
    }
}
