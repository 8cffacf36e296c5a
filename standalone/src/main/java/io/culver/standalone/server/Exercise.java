package io.culver.standalone.server;

import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.sample.MailGenerator;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.mailfile.FoundMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Does on a server what people wait for most: imports mail, and downloads it as a mail program does
 * at its start. The JVM compiles a method only after some thousand calls.
 */
public final class Exercise {
    /** More than the mailbox service returns in one response. */
    public static final int MESSAGES = 1_200;

    /** Generating a message takes longer than importing it. */
    private static final int DIFFERENT_MESSAGES = 100;

    private static final int LARGE_LINES = 5_000;
    private static final int SMALL_COMMANDS = 10;

    private static final List<String> ITEMS =
            List.of(
                    "(UID FLAGS)",
                    "(ENVELOPE BODYSTRUCTURE)",
                    "(UID FLAGS)",
                    "(UID RFC822.SIZE FLAGS BODY.PEEK[HEADER.FIELDS (DATE FROM TO SUBJECT REFERENCES)])",
                    "(UID FLAGS)",
                    "(BODY.PEEK[])");

    private final InetSocketAddress server;
    private final LoginName login;
    private final String password = UUID.randomUUID().toString();
    private final List<FoundMessage> messages;
    private final AccountMail mail;

    /** Adds an account to the server. */
    public Exercise(InetSocketAddress server, AdministrationClient administration) {
        this(server, administration, new LoginName("exercise"));
    }

    Exercise(InetSocketAddress server, AdministrationClient administration, LoginName login) {
        this.server = server;
        this.login = login;
        var generator = new MailGenerator(new SplittableRandom(0));
        messages =
                Stream.generate(generator::next)
                        .limit(DIFFERENT_MESSAGES - 1)
                        .map(it -> message(it.octets(), it.flags()))
                        .collect(Collectors.toCollection(ArrayList::new));
        messages.add(message(large(), Flags.NONE));
        mail =
                new AccountMail(
                        administration.channel(),
                        administration.addAccount(login, Secret.of(password)),
                        new SecureRandom());
    }

    private static FoundMessage message(byte[] octets, Flags flags) {
        return new FoundMessage("exercise", Octets.wrap(octets), flags, Optional.empty(), "");
    }

    /** A message of two chunks, with octets in its header that need a literal. */
    private static byte[] large() {
        String header =
                "From: Zo\u00EB <zoe@example.org>\r\nTo: all:;\r\nSubject: \"gr\u00F6\u00DFer\"\r\n\r\n";
        return (header + "A long text, line by line.\r\n".repeat(LARGE_LINES))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Imports {@link #MESSAGES} into INBOX. */
    public void fill() {
        for (int i = 0; i < MESSAGES; i += messages.size()) {
            mail.append(MailboxName.INBOX, messages);
        }
    }

    public ImapSession logIn() throws IOException {
        return ImapSession.logIn(server, login.value(), password);
    }

    /**
     * Downloads the imported mail in several ways, and appends a few messages.
     *
     * @param round from 0 on: a command that was sent before is answered from a cache
     */
    public void download(ImapSession session, int round) throws IOException {
        int first = 1 + round % DIFFERENT_MESSAGES;
        session.command("EXAMINE INBOX");
        for (String items : ITEMS) {
            session.command("FETCH " + first + ":" + MESSAGES + " " + items);
        }
        for (int i = 0; i < SMALL_COMMANDS; i++) {
            session.command("SELECT INBOX");
            session.command("FETCH " + (first + i) + " BODY.PEEK[]");
            session.command("UID FETCH " + (first + 2 * i) + " (FLAGS BODY.PEEK[])");
            session.append("Sent", messages.get((first + i) % messages.size()).octets().shared());
        }
    }
}
