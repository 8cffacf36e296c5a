package io.culver.standalone.past;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.HistoryCall;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Everything that IMAP shows of an account, as commands and their responses. Human-readable texts
 * are omitted, and so is RECENT, which depends on earlier sessions.
 */
final class ShownMail {
    private static final List<String> MESSAGE_COMMANDS =
            List.of(
                    "UID FETCH 1:* (FLAGS MODSEQ INTERNALDATE SAVEDATE RFC822.SIZE EMAILID THREADID)",
                    "UID FETCH 1:* (ENVELOPE PREVIEW)",
                    "UID FETCH 1:* BODYSTRUCTURE",
                    "UID FETCH 1:* (FLAGS) (CHANGEDSINCE 1 VANISHED)",
                    "UID SEARCH TEXT \"harbour\"",
                    "UID SEARCH BODY \"attached\"",
                    "UID SEARCH FROM \"example\"",
                    "UID SEARCH KEYWORD $Forwarded",
                    "UID SEARCH SENTSINCE 1-Jan-2020 LARGER 2000",
                    "UID SORT (SUBJECT REVERSE DATE) UTF-8 ALL",
                    "UID THREAD REFERENCES UTF-8 ALL");

    /** Longer lines of an account's history are cut, because some have thousands of keywords. */
    private static final int LINE_MAX = 100;

    private static final String OCTETS = "UID FETCH 1:* BODY.PEEK[]";

    private static final Pattern LISTED = Pattern.compile("\\* LIST \\([^)]*\\) \"/\" (.+)");
    private static final Pattern CODE = Pattern.compile("(\\* OK \\[.*\\]) .*");
    private static final Pattern RECENT = Pattern.compile(" \\\\Recent|\\\\Recent ?");
    private static final Pattern UID = Pattern.compile("UID \\d+");

    private final ImapClient client;
    private final List<String> lines = new ArrayList<>();

    private ShownMail(ImapClient client) {
        this.client = client;
    }

    /** All accounts of {@link PastMail}, each with its history. */
    static List<String> ofAll(InetSocketAddress server, AdministrationClient administration) {
        List<String> lines = new ArrayList<>();
        for (String login : PastMail.LOGINS) {
            lines.addAll(of(server, login));
            HistoryCall.lines(administration, login, false)
                    .forEach(line ->
                            lines.add(line.substring(0, Math.min(line.length(), LINE_MAX))));
        }
        return lines;
    }

    /**
     * What every copy of an account keeps: its mailboxes, and their messages with UIDs and flags.
     * Mod-sequences and UIDNEXT may leap in a copy.
     */
    static List<String> messagesOf(InetSocketAddress server, String login) {
        try (ImapClient client = PastMail.logIn(server, login)) {
            var shown = new ShownMail(client);
            for (String mailbox : shown.mailboxes()) {
                shown.lines.add("mailbox " + mailbox);
                client.command("EXAMINE " + mailbox).orThrow();
                shown.show("UID FETCH 1:* (FLAGS INTERNALDATE EMAILID THREADID)");
                shown.show("UID SEARCH TEXT \"harbour\"");
                shown.octets();
            }
            return shown.lines;
        }
    }

    /** The same, and what is read from the metas of messages. */
    static List<String> withHeaders(InetSocketAddress server, String login) {
        try (ImapClient client = PastMail.logIn(server, login)) {
            var shown = new ShownMail(client);
            shown.lines.addAll(messagesOf(server, login));
            client.command("EXAMINE Offers").orThrow();
            shown.show("UID FETCH 1:* (ENVELOPE BODYSTRUCTURE BODY.PEEK[HEADER])");
            return shown.lines;
        }
    }

    private static List<String> of(InetSocketAddress server, String login) {
        try (ImapClient client = PastMail.logIn(server, login)) {
            client.command("ENABLE QRESYNC").orThrow();
            var shown = new ShownMail(client);
            shown.lines.add("account " + login);
            shown.account();
            return shown.lines;
        }
    }

    private void account() {
        List<String> mailboxes = mailboxes();
        show("LIST (SUBSCRIBED) \"\" *");
        show("GETQUOTAROOT INBOX");
        mailboxes.forEach(this::mailbox);
    }

    private List<String> mailboxes() {
        List<String> mailboxes = new ArrayList<>();
        for (ResponseLine line : show("LIST \"\" * RETURN (SUBSCRIBED CHILDREN SPECIAL-USE)")) {
            Matcher listed = LISTED.matcher(line.text());
            if (listed.matches()) {
                mailboxes.add(listed.group(1));
            }
        }
        return mailboxes;
    }

    private void mailbox(String name) {
        show("STATUS " + name + " (MESSAGES UNSEEN DELETED SIZE)");
        show("EXAMINE " + name);
        MESSAGE_COMMANDS.forEach(this::show);
        octets();
    }

    private void octets() {
        lines.add(OCTETS);
        client.command(OCTETS)
                .orThrow()
                .untagged()
                .forEach(line -> {
                    Matcher uid = UID.matcher(line.text());
                    if (uid.find()) {
                        lines.add("  " + uid.group() + " SHA-256 " + digest(line.literal()));
                    }
                });
    }

    private List<ResponseLine> show(String command) {
        lines.add(command);
        List<ResponseLine> untagged = client.command(command).orThrow().untagged();
        untagged.stream()
                .map(ResponseLine::text)
                .filter(line -> !line.endsWith(" RECENT"))
                .map(line -> RECENT.matcher(line).replaceFirst(""))
                .map(line -> CODE.matcher(line).replaceFirst("$1"))
                .map(line -> line.replace("\r\n", "\\r\\n"))
                .forEach(line -> lines.add("  " + line));
        return untagged;
    }

    private static String digest(byte[] octets) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(octets));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every Java has it
        }
    }
}
