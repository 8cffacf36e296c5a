package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.node.feature.hold.AddHold;
import io.culver.node.feature.transfer.PackAccount;
import io.culver.node.feature.transfer.UnpackAccount;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;

/** An account whose deleted mail is past its retention, unless something keeps it. */
abstract class ExpiredMailFixture extends TaskFixture {
    static final LoginName NAME = new LoginName(ADA);
    static final Duration BEYOND_RETENTION = Duration.ofDays(20);

    TaskNode home;
    AccountId ada;

    @BeforeEach
    void addAccount() throws IOException {
        home = node("home");
        ada = home.accounts().findOrAdd(NAME).account();
    }

    static AccountOwners owners(TaskNode node) {
        return node.service.mail().owners();
    }

    void hold(TaskNode node) {
        node.run(OPERATOR, AddHold.of("order-17", NAME));
    }

    private static OpId op() {
        return new OpId(UUID.randomUUID());
    }

    /** Adds a mailbox with one message. Both have the word. */
    @CanIgnoreReturnValue
    EmailId add(String word, int octets) {
        clock.advance(Duration.ofHours(1));
        var name = new MailboxName(word);
        AccountOwner owner = owners(home).owner(ada);
        owner.execute(op(), new Request.CreateMailbox(name, Optional.empty()));
        byte[] text =
                ("Subject: " + word + "\r\n\r\n" + "x".repeat(octets))
                        .getBytes(StandardCharsets.US_ASCII);
        var upload = home.service.mail().appends().begin(ada, Attempt.first(op()), name);
        upload.start(new DataSize(text.length), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(text));
        upload.commit();
        return owner.current().requireMailbox(name).messages().segments().getFirst().row(0).email();
    }

    void delete(String word) {
        clock.advance(Duration.ofHours(1));
        owners(home).owner(ada).execute(op(), new Request.DeleteMailbox(new MailboxName(word)));
    }

    EmailId addExpired(String word) {
        EmailId email = add(word, 10);
        delete(word);
        clock.advance(BEYOND_RETENTION);
        return email;
    }

    boolean has(TaskNode node, EmailId email) {
        return !node.service.mail().store().messages().get(ada, List.of(email)).found().isEmpty();
    }

    boolean hasAfterSweep(TaskNode node, EmailId email) {
        owners(node).retention().sweep(ada);
        return has(node, email);
    }

    /** The last step of an erasure, which sweeping takes. */
    void remove(TaskNode node) {
        AccountDirectory directory = node.service.accounts().store().directory();
        eventually(() -> {
            directory
                    .findDeletion(ada)
                    .ifPresent(it -> node.service.removal().remove(it, () -> {}));
            return directory.findDeletion(ada).map(Deletion::isErased).orElse(true);
        });
    }

    byte[] pack(Caller caller) throws IOException {
        StoredFile file = home.run(caller, new PackAccount(NAME)).file().orElseThrow();
        try (InputStream in = home.tasks().files().open(file)) {
            return in.readAllBytes();
        }
    }

    static long unpack(TaskNode node, Caller caller, byte[] pack, boolean replaces) {
        return node.run(caller, new UnpackAccount(node.upload("pack", pack), replaces, false))
                .messages();
    }
}
