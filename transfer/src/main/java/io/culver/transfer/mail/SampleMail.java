package io.culver.transfer.mail;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.UidSet;
import io.culver.sample.GeneratedMail;
import io.culver.sample.MailGenerator;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.grpc.ServiceConnection;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Fills the demo's account with generated mail. */
public final class SampleMail {
    public static final MailboxName ARCHIVE = new MailboxName("Archive");

    /** A fixed seed, so that everybody who tries the demo sees the same mail. */
    private static final long SEED = 9051;

    /**
     * How many messages each mailbox gets: enough for conversations, and few enough that the demo
     * starts soon, as a server that has just started takes long for each.
     */
    private static final Map<String, Integer> MAILBOXES =
            new TreeMap<>(
                    Map.of(
                            "INBOX",
                            50,
                            ARCHIVE.value(),
                            15,
                            "Sent",
                            15,
                            "Lists/imap",
                            10,
                            "Lists/日本語",
                            5));

    private final AccountMail mail;

    public SampleMail(ServiceConnection client, LoginName login) {
        mail = new AccountMail(client.channel(), client.findAccount(login), new SecureRandom());
    }

    /** Does nothing if the INBOX has messages already. */
    public void fill() {
        if (mail.open(MailboxName.INBOX).status().messages() > 0) {
            return;
        }
        var generator = new MailGenerator(new SplittableRandom(SEED));
        var folders = new ImportedFolders(mail, MailboxName.INBOX);
        MAILBOXES.forEach((name, messages) ->
                fill(folders.create(FoundFolder.of(name)), messages, generator));
    }

    /** Adds further messages to an account that was filled, and returns their UIDs. */
    public UidSet addToArchive(int messages) {
        return fill(ARCHIVE, messages, new MailGenerator(new SplittableRandom(SEED + 1)));
    }

    private UidSet fill(MailboxName mailbox, int messages, MailGenerator generator) {
        List<FoundMessage> batch = new ArrayList<>();
        for (int i = 0; i < messages; i++) {
            GeneratedMail generated = generator.next();
            batch.add(
                    new FoundMessage(
                            "sample",
                            Octets.wrap(generated.octets()),
                            generated.flags(),
                            Optional.of(generated.received()),
                            mailbox.value()));
        }
        return UidSet.copyOf(mail.append(mailbox, batch).uids());
    }
}
