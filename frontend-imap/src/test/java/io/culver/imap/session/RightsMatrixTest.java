package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.model.AnnotationName;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every command that reaches a mailbox or its messages: in one's own mailbox, and in that of
 * another user with and without each right. Rules L9, L10.
 */
class RightsMatrixTest {
    private static final byte[] MAIL =
            "Subject: canary\r\n\r\nHello.\r\n".getBytes(StandardCharsets.US_ASCII);

    private static CulverHost host;
    private static ImapClient owner;
    private static ImapClient guest;
    private static String guestLogin;
    private static String prefix;
    private static int mailboxes;

    /** The mailbox that is selected when a command is sent. */
    enum Selected {
        OWN,
        TESTED,
        /** Another one of the same owner, on which the user has all rights. */
        OTHER
    }

    /**
     * A command.
     *
     * @param rights that it needs on the tested mailbox
     * @param text with {@code $M} for the tested mailbox, {@code $O} for the other one, and {@code
     *     $U} for the tested one in a URL
     * @param result what the client receives if it has these rights; empty if the command fails
     *     without them
     */
    record Verb(String rights, Selected selected, String text, String result) {
        Verb(String rights, Selected selected, String text) {
            this(rights, selected, text, "");
        }

        String with(String before, String tested, String other) {
            return text.replace("$U", (before + tested).replace(" ", "%20"))
                    .replaceAll("\\$M([/a-z]*)", '"' + before + tested + "$1\"")
                    .replaceAll("\\$O([/a-z]*)", '"' + before + other + "$1\"");
        }
    }

    private static Stream<Verb> verbs() {
        return Stream.of(
                new Verb("r", Selected.OWN, "SELECT $M"),
                new Verb("r", Selected.OTHER, "EXAMINE $M"),
                new Verb("r", Selected.OWN, "STATUS $M (MESSAGES UNSEEN SIZE)"),
                new Verb("l", Selected.OWN, "LIST \"\" $M", "* LIST"),
                new Verb("lr", Selected.OWN, "LIST \"\" $M RETURN (STATUS (UNSEEN))", "* STATUS"),
                new Verb("l", Selected.OWN, "LIST \"\" $M RETURN (MYRIGHTS)", "* MYRIGHTS"),
                new Verb("l", Selected.OWN, "XLIST \"\" $M", "* XLIST"),
                new Verb("lr", Selected.OWN, "ESEARCH IN (mailboxes $M) TEXT canary", "* ESEARCH"),
                new Verb("lr", Selected.OTHER, "ESEARCH IN (subtree $M) 1", "* ESEARCH"),
                new Verb("k", Selected.OWN, "CREATE $M/new"),
                new Verb("x", Selected.OWN, "DELETE $M"),
                new Verb("x", Selected.OWN, "RENAME $M $O/new"),
                new Verb("k", Selected.OWN, "RENAME $O $M/new"),
                new Verb("i", Selected.OWN, "APPEND $M {6+}\r\nA: b\r\n"),
                new Verb("r", Selected.OWN, "APPEND INBOX CATENATE (URL \"/$U/;UID=1\")"),
                new Verb("i", Selected.OWN, "COPY 1 $M"),
                new Verb("i", Selected.OWN, "MOVE 1 $M"),
                new Verb("i", Selected.OTHER, "COPY 1 $M"),
                new Verb("i", Selected.OTHER, "MOVE 1 $M"),
                new Verb("i", Selected.OTHER, "REPLACE 1 $M {6+}\r\nA: b\r\n"),
                new Verb("i", Selected.OWN, "REPLACE 1 $M {6+}\r\nA: b\r\n"),
                new Verb("lw", Selected.OWN, "SETMETADATA $M (/shared/comment \"text\")"),
                new Verb(
                        "lwa",
                        Selected.OWN,
                        "SETMETADATA $M (" + AnnotationName.SHARED_SEEN + " \"false\")"),
                new Verb("l", Selected.OWN, "GETMETADATA $M /shared/comment"),
                new Verb("a", Selected.OWN, "GETACL $M"),
                new Verb("a", Selected.OWN, "SETACL $M eve lr"),
                new Verb("a", Selected.OWN, "DELETEACL $M eve"),
                new Verb("a", Selected.OWN, "LISTRIGHTS $M eve"),
                new Verb("r", Selected.TESTED, "FETCH 1 (FLAGS ENVELOPE BODY.PEEK[])"),
                new Verb("r", Selected.TESTED, "SEARCH SUBJECT canary"),
                new Verb("r", Selected.TESTED, "SORT (SUBJECT) UTF-8 ALL"),
                new Verb("r", Selected.TESTED, "THREAD REFERENCES UTF-8 ALL"),
                new Verb("r", Selected.TESTED, "NOOP"),
                new Verb("rs", Selected.TESTED, "STORE 1 +FLAGS (\\Seen)"),
                new Verb("rw", Selected.TESTED, "STORE 1 +FLAGS ($Important)"),
                new Verb("rt", Selected.TESTED, "STORE 1 +FLAGS (\\Deleted)"),
                new Verb("re", Selected.TESTED, "EXPUNGE"),
                new Verb("r", Selected.TESTED, "COPY 1 INBOX"),
                new Verb("r", Selected.TESTED, "COPY 1 $O"),
                new Verb("rte", Selected.TESTED, "MOVE 1 INBOX"),
                new Verb("rte", Selected.TESTED, "MOVE 1 $O"),
                new Verb("rte", Selected.TESTED, "REPLACE 1 INBOX {6+}\r\nA: b\r\n"),
                new Verb("rte", Selected.TESTED, "REPLACE 1 $O {6+}\r\nA: b\r\n"));
    }

    /** Those that name the tested mailbox. */
    private static Stream<Verb> namingVerbs() {
        return verbs().filter(it -> it.selected != Selected.TESTED);
    }

    @BeforeAll
    static void start() {
        host = new CulverHost(Optional.empty());
        host.newAccount();
        owner = logIn();
        prefix = "Other Users/" + host.login() + "/";
        host.newAccount();
        guest = logIn();
        guestLogin = host.login();
    }

    private static ImapClient logIn() {
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        client.append("INBOX", MAIL).orThrow();
        return client;
    }

    @AfterAll
    static void stop() {
        owner.close();
        guest.close();
        host.close();
    }

    /** A mailbox with a message, on which the guest has all rights. */
    private static String newMailbox() {
        String name = "box" + ++mailboxes;
        owner.command("CREATE " + name).orThrow();
        owner.command("SETMETADATA " + name + " (/shared/comment \"canary\")").orThrow();
        owner.append(name, MAIL).orThrow();
        share(name, Rights.ALL);
        return name;
    }

    private static void share(String name, Rights rights) {
        owner.command("SETACL " + name + " " + guestLogin + " \"" + rights + "\"").orThrow();
    }

    private static void select(ImapClient client, Verb verb, String tested, String other) {
        client.append("INBOX", MAIL).orThrow();
        client.command(
                        switch (verb.selected) {
                            case OWN -> "SELECT INBOX";
                            case TESTED -> "SELECT \"" + tested + "\"";
                            case OTHER -> "SELECT \"" + other + "\"";
                        })
                .orThrow();
    }

    private static boolean isCarriedOut(Verb verb, Response response) {
        return verb.result.isEmpty()
                ? response.isOk()
                : text(response.orThrow()).contains(verb.result);
    }

    private static String text(Response response) {
        return response.untagged().stream()
                .map(it -> it.text() + "\n")
                .collect(Collectors.joining("", "", response.status()));
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void ownersNeedNoRights(Verb verb) {
        String tested = newMailbox();
        String other = newMailbox();
        select(owner, verb, tested, other);
        Response response = owner.command(verb.with("", tested, other));
        assertTrue(isCarriedOut(verb, response), () -> text(response));
    }

    /** The right is taken away after the mailbox was selected. */
    @ParameterizedTest
    @MethodSource("verbs")
    @Tag("slow")
    void othersNeedExactlyTheseRights(Verb verb) {
        for (Right right : Right.values()) {
            String tested = newMailbox();
            String other = newMailbox();
            select(guest, verb, prefix + tested, prefix + other);
            share(tested, Rights.ALL.minus(Rights.of(right)));
            assertEquals(
                    !Rights.parse(verb.rights).contains(right),
                    guestMay(verb, tested, other),
                    () -> verb + " without " + right);
            if (verb.selected == Selected.TESTED && right == Right.READ) {
                guest.close(); // the server closes it sooner or later
                guest = logIn();
            }
        }
    }

    private static boolean guestMay(Verb verb, String tested, String other) {
        try {
            return isCarriedOut(verb, guest.command(verb.with(prefix, tested, other)));
        } catch (UncheckedIOException closed) {
            return false;
        }
    }

    /** Nobody learns of mailboxes that LIST does not show them. RFC 4314 §6 */
    @ParameterizedTest
    @MethodSource("namingVerbs")
    void hiddenMailboxesSeemNotToExist(Verb verb) {
        String hidden = newMailbox();
        String other = newMailbox();
        share(hidden, Rights.NONE);
        select(guest, verb, prefix + hidden, prefix + other);
        String toHidden = text(guest.command(verb.with(prefix, hidden, other)));
        select(guest, verb, prefix + hidden, prefix + other);
        String toMissing = text(guest.command(verb.with(prefix, "none", other)));
        assertEquals(toMissing.replace("none", hidden), toHidden);
    }
}
