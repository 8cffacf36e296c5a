package io.culver.standalone.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** What sends an account's mail elsewhere, and the rights that accounts have in each other. */
final class MailWays {
    private static final String SCRIPT =
            """
            require ["copy", "enotify", "vacation", "variables"];
            if header :matches "subject" "*" { set "subject" "${1}"; }
            redirect :copy "forward@outside.example";
            notify :message "${subject}" "mailto:notification@outside.example";
            vacation "I am away.";
            """;

    private MailWays() {}

    /** The user stores one script for this way and the next two, and so does the colleague. */
    static Probe forward(Holder it) {
        for (JmapUser user : List.of(user(it.world, it.name), user(it.world, it.colleague))) {
            String script =
                    user.create(
                            "SieveScript",
                            "name: 'all', blobId: '%s'".formatted(user.upload(SCRIPT)));
            user.call("SieveScript/set", "onSuccessActivateScript: '%s'".formatted(script));
        }
        return sending(it, _ -> "forward@outside.example");
    }

    static Probe notification(Holder it) {
        return sending(it, _ -> "notification@outside.example");
    }

    static Probe reply(Holder it) {
        return sending(it, sender -> sender);
    }

    private static Probe sending(Holder it, Function<String, String> target) {
        return Probe.ofMessage(
                () -> deliver(it.world, it.presentName, target),
                () -> deliver(it.world, it.colleague, target));
    }

    /**
     * @param target the address that must get something, given the sender
     */
    private static Callable<Boolean> deliver(
            AccessWorld world, String user, Function<String, String> target) throws IOException {
        String sender = world.deliver(user);
        return () ->
                world.relay.accepted().stream()
                        .anyMatch(mail ->
                                mail.rcpt().contains(target.apply(sender))
                                        && mail.text().contains(sender));
    }

    /** It works while the user's own client gets it, and so adds it to their mail. */
    static Probe bcc(Holder it) {
        JmapUser user = user(it.world, it.name);
        assertEquals(
                "",
                user.update(
                        "Identity",
                        user.call("Identity/get", "").at("/list/0/id").asString(),
                        "bcc: [{email: 'bcc@outside.example'}]"));
        String request =
                JmapUser.json(
                                "{%s, methodCalls: [['Identity/get', {accountId: '%s'}, 'a']]}"
                                        .formatted(JmapUser.USING, user.account()))
                        .toString();
        return Probe.settling(() ->
                new JmapUser(it.world.api, it.presentName, user.account(), it.presentPassword)
                        .post(request)
                        .body()
                        .contains("bcc@outside.example"));
    }

    private static JmapUser user(AccessWorld world, String name) {
        return new JmapUser(
                world.api,
                name,
                new JmapUser(world.api, name, "")
                        .session()
                        .path("primaryAccounts")
                        .iterator()
                        .next()
                        .asString());
    }

    /** The colleague has the mailbox open. */
    static Probe givenShare(Holder it) {
        withPlans(it.world, it.name).command("SETACL Plans " + it.colleague + " lr").orThrow();
        return reading(it.world.imap(it.colleague, Holder.PASSWORD), it.name);
    }

    /**
     * The user has it open, by an app password: no login by that has ever asked LDAP for groups.
     */
    static Probe groupShare(Holder it) {
        withPlans(it.world, it.colleague).close();
        it.world.run(
                "mailbox share",
                "account",
                it.colleague,
                "mailbox",
                "Plans",
                "with",
                "$" + it.group,
                "rights",
                "lr");
        return reading(it.world.imap(it.name, it.appPassword), it.colleague);
    }

    private static ImapClient withPlans(AccessWorld world, String user) {
        ImapClient owner = world.imap(user, Holder.PASSWORD);
        owner.command("CREATE Plans").orThrow();
        owner.append("Plans", "Subject: Plan\r\n\r\nsecret\r\n".getBytes(UTF_8)).orThrow();
        return owner;
    }

    private static Probe reading(ImapClient guest, String owner) {
        guest.command("EXAMINE \"Other Users/" + owner + "/Plans\"").orThrow();
        return Probe.ofConnection(() ->
                guest.command("UID FETCH 1:* BODY.PEEK[TEXT]").untagged().stream()
                        .anyMatch(line -> line.text().contains("secret")));
    }

    static Probe givenRightToSend(Holder it) {
        it.world.run("mailbox sender", "account", it.name, "user", it.colleague);
        return Probe.once(() -> it.world.lookUp("senders", it.presentName).contains(it.colleague));
    }

    static Probe ownRightToSend(Holder it) {
        it.world.run("mailbox sender", "account", it.colleague, "user", it.name);
        return Probe.once(() -> it.world.lookUp("senders", it.colleague).contains(it.presentName));
    }
}
