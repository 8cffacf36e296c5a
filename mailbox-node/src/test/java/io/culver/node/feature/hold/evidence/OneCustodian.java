package io.culver.node.feature.hold.evidence;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.Origin;
import io.culver.node.admin.account.TestNode;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.Hook;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node with one account, whose store a test can disturb. */
abstract class OneCustodian {
    final ManualClock clock = new ManualClock();
    final Store store = MemoryStore.open();
    volatile Hook hook = Hook.NONE;
    @TempDir Path data;
    TestNode node;
    Custodian ada;
    Evidence evidence;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(data, store, clock);
        LoginName name = node.add("ada@example.org");
        ada = custodian(node.accounts().find(name), name, Instant.EPOCH);
        var sources =
                new Evidence.Sources(
                        Hook.before(store, () -> hook),
                        store.accounts().registry(),
                        owners(),
                        new Groups(store.accounts()),
                        node.core().accounts().loginHistory(),
                        node.node.access().access(),
                        store.accounts().directory());
        evidence = new Evidence(sources, node.node.tasks().files(), data, clock);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    static Custodian custodian(AccountId id, LoginName login, Instant keptFrom) {
        var matter = new Matter("0".repeat(16), new MatterName("case"), keptFrom);
        return new Custodian(
                id, login, Optional.of(Hold.of(matter, login, keptFrom).keeping(keptFrom, false)));
    }

    AccountOwners owners() {
        return node.core().mail().owners();
    }

    static String mail(String subject) {
        return "Subject: " + subject + "\r\n\r\ntext\r\n";
    }

    /** Appends to INBOX, and lets a second pass. */
    EmailId append(String message) {
        byte[] octets = message.getBytes(StandardCharsets.UTF_8);
        Upload upload =
                node.core()
                        .mail()
                        .appends()
                        .begin(
                                ada.id(),
                                Attempt.first(new OpId(UUID.randomUUID())),
                                MailboxName.INBOX);
        upload.start(new DataSize(octets.length), Flags.of(Flag.DELETED), Optional.empty());
        upload.write(ByteBuffer.wrap(octets));
        upload.commit();
        clock.advance(Duration.ofSeconds(1));
        return NewMessage.all(mailbox("INBOX").messages()).getLast().email();
    }

    MailboxState mailbox(String name) {
        return owners().owner(ada.id()).current().requireMailbox(new MailboxName(name));
    }

    void execute(Request request) {
        var phone =
                new Origin.Login(
                        "s1",
                        Instant.EPOCH,
                        "password",
                        new Origin.Client("Phone", Optional.empty()));
        CallOrigin.during(
                phone,
                () -> owners().owner(ada.id()).execute(new OpId(UUID.randomUUID()), request));
    }

    void empty(String name) {
        execute(new Request.Expunge(mailbox(name).id(), mailbox(name).messages().uids()));
    }

    /** Copies all of INBOX into a new folder. */
    void copyTo(String name) {
        execute(new Request.CreateMailbox(new MailboxName(name), Optional.empty()));
        execute(
                new Request.CopyMessages(
                        mailbox("INBOX").id(),
                        mailbox("INBOX").messages().uids(),
                        new MailboxName(name)));
    }

    Order order(Query query, boolean isExport) {
        return new Order(
                "case",
                Caller.OPERATOR,
                List.of(ada),
                query,
                isExport,
                List.of(),
                Optional.empty());
    }

    Findings export() {
        return evidence.collect(order(Query.ALL, true), _ -> {});
    }

    Unzipped open(Findings findings) {
        return Unzipped.of(evidence.files().open(findings.file().orElseThrow()));
    }
}
