package io.culver.standalone.transfer;

import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.SpecialUse;
import io.culver.sample.GeneratedMail;
import io.culver.sample.MailGenerator;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** An account with unusual folder names and messages, which an export must handle. */
final class GeneratedAccount implements MailSource {
    private static final List<String> ODD_NAMES =
            List.of(
                    "",
                    "INBOX/below",
                    "a.b",
                    "a/b",
                    "a.b/c.d",
                    "a.mbox",
                    "a.mbox/b",
                    "A",
                    "back\\slash",
                    "co:lon *?\"<>|",
                    "Entwürfe & Co.",
                    "日本語/受信",
                    ".hidden",
                    "x.sbd/y",
                    "culver-folders",
                    "100% sure",
                    "&AC4-",
                    " spaces ",
                    "tmp",
                    "cur",
                    "new/mail",
                    "é".repeat(127),
                    "long".repeat(63) + "/" + "long".repeat(63) + "/" + "long".repeat(63));

    private static final List<String> ODD_MESSAGES =
            List.of(
                    "From here\r\nno field\r\n",
                    "A: 1\r\n\r\nno end of line",
                    "A: 1\r\n\r\n\r\n\r\n\r\n",
                    "A: 1\nbare\n\nFrom x\n>From y\r\n\rz\r",
                    "\r\n",
                    "x",
                    "A: \0\r\n\r\n\0",
                    "\uFEFFA: 1\r\n\r\n",
                    "Status: RO\r\nX-Mozilla-Status: 0009\r\nContent-Length: 3\r\n\r\nFrom a\r\n",
                    "X-Culver-Export: fields=1; octets=3; date=2020-01-01T00:00Z\r\nA: 1\r\n\r\n");

    private final SplittableRandom random;
    private final int messages;

    GeneratedAccount(long seed, int messages) {
        this.random = new SplittableRandom(seed);
        this.messages = messages;
    }

    void fill(AdministrationClient client, String login) throws IOException {
        new MailImport(
                        client,
                        client.findAccount(new LoginName(login)),
                        MailboxName.INBOX,
                        random,
                        _ -> {},
                        (where, reason) -> {
                            throw new AssertionError(where + ": " + reason);
                        },
                        (_, _) -> {})
                .read(this);
    }

    @Override
    public String describe() {
        return "generated";
    }

    @Override
    public DataSize size() {
        return DataSize.ZERO;
    }

    @Override
    public void read(MailVisitor visitor) {
        List<String> folders = new ArrayList<>();
        for (String name : ODD_NAMES) {
            folders.add(name);
            boolean isSent = name.equals("A");
            visitor.folder(
                    new FoundFolder(
                            name,
                            name.isEmpty() || random.nextBoolean(),
                            isSent ? Optional.of(SpecialUse.SENT) : Optional.empty()));
        }
        var generator = new MailGenerator(random.split());
        for (int i = 0; i < messages; i++) {
            GeneratedMail mail = generator.next();
            visit(folders, mail.octets(), mail.flags(), mail.received(), visitor);
        }
        for (int i = 0; i < ODD_MESSAGES.size(); i++) {
            byte[] octets = ODD_MESSAGES.get(i).getBytes(StandardCharsets.UTF_8);
            var date = InternalDate.of(OffsetDateTime.parse("1969-12-31T23:00:00-01:30"));
            visit(folders, octets, Flags.NONE, date, visitor);
            visit(folders.subList(0, 1), octets, Flags.NONE, date, visitor);
        }
        for (int i = 0; i < 30; i++) { // a Maildir has letters for 26 of them
            Flags flags = Flags.of(Flag.of("keyword" + i), Flag.of("a,b"), Flag.DELETED);
            var date = InternalDate.of(OffsetDateTime.parse("9999-12-31T23:00:00+14:00"));
            byte[] octets = ("A: " + i % 3 + "\r\n\r\n").getBytes(StandardCharsets.UTF_8);
            visit(folders.subList(0, 1), octets, flags, date, visitor);
        }
    }

    private void visit(
            List<String> folders,
            byte[] octets,
            Flags flags,
            InternalDate date,
            MailVisitor visitor) {
        String folder = folders.get(random.nextInt(folders.size()));
        visitor.message(
                new FoundMessage(
                        "generated", Octets.wrap(octets), flags, Optional.of(date), folder));
    }
}
