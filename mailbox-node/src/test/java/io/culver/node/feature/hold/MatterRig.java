package io.culver.node.feature.hold;

import static io.culver.model.MailError.CANNOT;
import static io.culver.model.MailError.UNAVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.Secret;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.admin.account.TestNode;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.Hook;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.routing.Nodes;
import io.culver.testkit.ManualClock;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A node with a manual clock and two accounts. Calls pass the checks of rights. */
abstract class MatterRig {
    static final Caller OPERATOR = Caller.OPERATOR;
    static final LoginName ADA = new LoginName("ada@a.example");
    static final LoginName BOB = new LoginName("bob@a.example");
    static final MatterName ORDER = new MatterName("order");
    static final Secret PASSWORD = Secret.of("correct horse");

    final ManualClock clock = new ManualClock();
    final Store store = MemoryStore.open();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    volatile Hook hook = Hook.NONE;
    volatile Optional<String> tooOld = Optional.empty();
    volatile List<Peers.Node> others = List.of();
    MailboxNode node;
    AccountId ada;
    AccountId bob;
    private ManagedChannel channel;

    @BeforeEach
    void start(@TempDir Path data) {
        var config =
                new MailboxServiceConfig(
                        AccountsConfig.of(1).withCheapHashes(),
                        DataSize.ofMebibytes(16),
                        MailboxServiceConfig.RETENTION,
                        0,
                        0,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false);

        var environment =
                NodeEnvironment.of(
                        new OtherNodes(),
                        clock,
                        new SecureRandom(),
                        meters,
                        OpenTelemetry.noop().getTracer(""));
        var core =
                new MailboxService(
                        config,
                        Hook.before(store, () -> hook),
                        Optional.empty(),
                        new TestNode.NoSearch(),
                        IdentitySources.NONE,
                        environment);
        channel = InProcessChannelBuilder.forName("unused").build();
        node =
                new MailboxNode(
                        core,
                        NodeSettings.STANDARD,
                        new Surroundings(
                                data,
                                () -> channel,
                                Nodes.one(channel),
                                Optional.empty(),
                                Sensors.NONE));
        ada = add(ADA);
        bob = add(BOB);
    }

    @AfterEach
    void stop() {
        hook = Hook.NONE;
        node.close();
        channel.shutdownNow();
    }

    private final class OtherNodes implements Peers {
        @Override
        public Optional<String> tooOld() {
            return tooOld;
        }

        @Override
        public boolean belongsElsewhere(AccountId account) {
            return false;
        }

        @Override
        public void announce(AccountId account, ModSeq seq) {}

        @Override
        public boolean sweep(AccountId account) {
            return false;
        }

        @Override
        public void onMove(Runnable listener) {}

        @Override
        public List<Peers.Node> others() {
            return others;
        }
    }

    <R extends Record> R run(Operation<?, R> operation) {
        return run(OPERATOR, operation);
    }

    <R extends Record> R run(Caller caller, Operation<?, R> operation) {
        node.access().access().check(operation, caller);
        return node.dispatcher().run(operation, caller);
    }

    AccountId add(LoginName name) {
        run(AddAccounts.of(name, PASSWORD));
        return node.core().accounts().accounts().find(name);
    }

    static AddAdministrator appointment(String name, List<Right> rights, String... domains) {
        return new AddAdministrator(
                new LoginName(name),
                Stream.of(domains).map(DomainName::new).toList(),
                false,
                false,
                Optional.empty(),
                false,
                rights,
                List.of());
    }

    Caller officer(String name, String... domains) {
        return by(run(appointment(name, List.of(Right.HOLDS), domains)).token());
    }

    Caller by(Secret token) {
        return node.access().callers().byToken(TextForms.format(token));
    }

    Caller inConsole(LoginName user) {
        return by(
                run(Caller.NOBODY, new LogIn(Optional.of(user), PASSWORD, Optional.empty()))
                        .token());
    }

    KeptAccount hold(String matter, LoginName account) {
        return run(AddHold.of(matter, account)).accounts().getFirst();
    }

    boolean isKept(AccountId account) {
        return node.core().mail().owners().guard().keeps(account);
    }

    ShowHold.Shown shown() {
        return run(new ShowHold(ORDER));
    }

    List<String> matters(Caller caller) {
        List<String> names = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            ListHolds.Page page = run(caller, new ListHolds(after, Optional.of(2)));
            page.matters().forEach(it -> names.add(it.matter().value()));
            after = page.next();
        } while (after.isPresent());
        return names;
    }

    /** Returns the number of the request that the call has left. */
    static long waits(Executable call) {
        return Long.parseLong(refuses(CANNOT, "waits for a second officer", call).split(" ", 3)[1]);
    }

    void release(String matter, LoginName... accounts) {
        ReleaseHold release = ReleaseHold.of(matter, accounts);
        run(
                officer("second-" + UUID.randomUUID()),
                new ApproveRequest(release.matter(), waits(() -> run(release))));
        run(release);
    }

    void passDays(int days) {
        for (int i = 0; i < days; i++) {
            clock.advance(Duration.ofDays(1));
            node.holds().countReleases();
        }
    }

    /** One pass of each round of holds. */
    void passRounds() {
        for (Round round : node.holds().rounds()) {
            new Rounds(
                            Runnable::run,
                            Peers.NONE,
                            time -> {
                                if (time.equals(round.period())) {
                                    throw new CancellationException();
                                }
                            },
                            meters)
                    .run(round);
            assertEquals(
                    0,
                    meters.counter("culver_round_failures_total", "round", round.name()).count());
        }
    }

    /** Lets the registry fail from this write on. Returns whether the work got that far. */
    boolean crashesAt(int write, Runnable work) {
        var writes = new AtomicInteger();
        hook =
                (name, _, call) -> {
                    if (name.matches("Registry.(add|replace|delete)")
                            && writes.incrementAndGet() >= write) {
                        throw new MailException(UNAVAILABLE, "crashed");
                    }
                    return call.get();
                };
        try {
            work.run();
            return false;
        } catch (MailException failure) {
            assertEquals("crashed", failure.getMessage());
            return true;
        } finally {
            hook = Hook.NONE;
        }
    }

    /** All that is stored of holds and matters. */
    String rows() {
        var text = new StringBuilder();
        store.accounts()
                .registry()
                .forEach(
                        DirectorySlice.ALL.getFirst(),
                        DirectorySlice.ALL.getLast(),
                        row -> {
                            if (row.section().matches("(hold|matter).*")) {
                                text.append(row.name())
                                        .append(
                                                new String(
                                                        row.value().toArray(),
                                                        StandardCharsets.UTF_8));
                            }
                        });
        return text.toString();
    }

    void execute(AccountId account, Request request) {
        node.core()
                .mail()
                .owners()
                .owner(account)
                .execute(Attempt.first(new OpId(UUID.randomUUID())), request);
    }

    void receiveAndDelete(AccountId account, int octets) {
        var mailbox = new MailboxName("Brief");
        execute(account, new Request.CreateMailbox(mailbox, Optional.empty()));
        Upload upload =
                node.core()
                        .mail()
                        .appends()
                        .begin(account, Attempt.first(new OpId(UUID.randomUUID())), mailbox);
        upload.start(new DataSize(octets), Flags.NONE, Optional.empty());
        upload.write(
                StandardCharsets.UTF_8.encode("A: b\r\n\r\n" + "x".repeat(octets - 10) + "\r\n"));
        upload.commit();
        execute(account, new Request.DeleteMailbox(mailbox));
    }

    static String refuses(MailError error, String text, Executable call) {
        MailException failure = assertThrows(MailException.class, call);
        String message = String.valueOf(failure.getMessage());
        assertEquals(error, failure.error(), message);
        assertTrue(message.contains(text), message);
        return message;
    }
}
