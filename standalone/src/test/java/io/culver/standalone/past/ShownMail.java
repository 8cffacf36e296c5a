package io.culver.standalone.past;

import static java.util.Optional.empty;

import io.culver.model.LoginName;
import io.culver.node.feature.past.HistoryChange;
import io.culver.node.feature.past.ShowHistory;
import io.culver.node.frame.api.Pages;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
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
            history(administration, login)
                    .forEach(line ->
                            lines.add(line.substring(0, Math.min(line.length(), LINE_MAX))));
        }
        return lines;
    }

    private static List<String> history(AdministrationClient administration, String login) {
        var show =
                new ShowHistory(
                        new LoginName(login),
                        empty(),
                        empty(),
                        empty(),
                        false,
                        false,
                        empty(),
                        empty());
        return Pages.joined(show, administration::run).changes().stream()
                .map(ShownMail::line)
                .toList();
    }

    /** The form is that of the recordings, whatever {@code account history} prints. */
    private static String line(HistoryChange change) {
        String target = change.target().map(it -> " -> " + it).orElse("");
        String where = change.mailbox().map(it -> "\"" + it + target + '"').orElse("-");
        String kind = change.kind().name().toLowerCase(Locale.ROOT);
        String detail = change.uids().orElse("") + change.flags().map(ShownMail::flags).orElse("");
        return "%s %s %s %s %s %s"
                .formatted(change.time(), change.modSeq(), kind, where, change.messages(), detail)
                .strip();
    }

    private static String flags(HistoryChange.FlagEdit edit) {
        return switch (edit.mode()) {
            case ADD -> " +" + edit.names();
            case REMOVE -> " -" + edit.names();
            case REPLACE -> " =" + edit.names();
        };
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
