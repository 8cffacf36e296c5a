package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A user and a team whose guest she is, who have random accidents by IMAP, POP3 and JMAP. What they
 * have lost is taken from what their programs show before and after each.
 */
final class Accidents {
    private static final String TRASH = "Trash";
    private static final List<String> SHARED = List.of("INBOX", "Work");

    final JmapUser ada;
    final JmapUser team;
    final List<String> steps = new ArrayList<>();
    private final Map<JmapUser, Set<String>> lost = new HashMap<>();
    private final Random random;
    private int subjects = 10;

    /** A message, whose subject no other one had at first. */
    record Mail(String subject, String mailbox, String uid) {
        boolean isKept() {
            return !mailbox.startsWith(TRASH);
        }
    }

    Accidents(ServedApi api, String root, long seed) {
        random = new Random(seed);
        steps.add("seed " + seed);
        ada = JmapUser.add(api, root);
        team = JmapUser.add(api, root);
        fill(ada, List.of("INBOX", "Archive", "Tax", "Tax/Old", "Tax/New"));
        fill(team, SHARED);
        SHARED.forEach(it -> team.imap("SETACL " + it + " " + ada.name() + " lrswite"));
        assertTrue(ada.session().path("accounts").has(team.account()));
    }

    /** All messages have one size, and many the same date. */
    private void fill(JmapUser user, List<String> mailboxes) {
        try (ImapClient client = user.api().imap(user.name())) {
            for (String it : mailboxes) {
                client.command("CREATE " + it);
                for (int i = 0; i < 4; i++) {
                    client.append(
                                    it,
                                    ("Subject: no" + subjects++ + "\r\n\r\n")
                                            .getBytes(StandardCharsets.UTF_8))
                            .orThrow();
                }
            }
        }
    }

    /** The subjects of what the user's account has lost. */
    Set<String> lost(JmapUser user) {
        return lost.computeIfAbsent(user, _ -> new TreeSet<>());
    }

    private static List<String> mailboxes(ImapClient client) {
        return client.command("LIST \"\" *").orThrow().untagged().stream()
                .map(it -> it.text().strip())
                .filter(it -> !it.contains("Other Users"))
                .map(it -> it.replaceAll(".* |\"", ""))
                .sorted()
                .toList();
    }

    static List<Mail> mail(JmapUser user) {
        List<Mail> all = new ArrayList<>();
        try (ImapClient client = user.api().imap(user.name())) {
            for (String mailbox : mailboxes(client)) {
                client.command("EXAMINE " + mailbox).orThrow();
                client.command("UID FETCH 1:* ENVELOPE").orThrow().untagged().stream()
                        .map(it -> it.text())
                        .filter(it -> it.contains("\"no"))
                        .forEach(it ->
                                all.add(
                                        new Mail(
                                                group("\"(no\\d+)", it),
                                                mailbox,
                                                group("UID (\\d+)", it))));
            }
        }
        return all;
    }

    private static String group(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
    }

    /** The subjects outside Trash. */
    static Set<String> kept(List<Mail> mail) {
        return mail.stream()
                .filter(Mail::isKept)
                .map(Mail::subject)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    void happen(int count) throws IOException {
        Map<JmapUser, List<Mail>> before = Map.of(ada, mail(ada), team, mail(team));
        for (int i = 0; i < count; i++) {
            JmapUser owner = random.nextInt(3) == 0 ? team : ada;
            if (!before.getOrDefault(owner, List.of()).isEmpty()) {
                act(owner, before.getOrDefault(owner, List.of()));
            }
            Map<JmapUser, List<Mail>> after = Map.of(ada, mail(ada), team, mail(team));
            before.forEach((user, mail) -> lost(user).addAll(kept(mail)));
            after.forEach((user, mail) -> lost(user).removeAll(kept(mail)));
            // What she has given to the team is not lost. What she has taken is, for the team.
            lost(ada).removeAll(kept(after.getOrDefault(team, List.of())));
            before = after;
        }
    }

    private void act(JmapUser owner, List<Mail> all) throws IOException {
        Mail one = any(all);
        List<Mail> some =
                all.stream()
                        .filter(it ->
                                it.equals(one)
                                        || (it.mailbox.equals(one.mailbox) && random.nextBoolean()))
                        .toList();
        boolean isReached = owner.equals(ada) || SHARED.contains(one.mailbox);
        JmapUser anybody = isReached && random.nextBoolean() ? ada : owner;
        switch (random.nextInt(10)) {
            case 0 -> delete(anybody, owner, some);
            case 1, 2 -> move(owner, owner, some, owner, TRASH);
            case 3 -> move(owner, owner, some, owner, any(List.of("INBOX", "Archive")));
            case 4, 5, 6 -> {
                if (isReached) {
                    move(ada, owner, some, owner.equals(ada) ? team : ada, "INBOX");
                }
            }
            case 7 -> imap(owner, "SELECT Trash", "UID STORE 1:* +FLAGS (\\Deleted)", "CLOSE");
            case 8 -> deleteByPop3(owner);
            default -> removeTree();
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static String path(JmapUser user, JmapUser owner, String mailbox) {
        return user.equals(owner) ? mailbox : "\"Other Users/" + owner.name() + "/" + mailbox + '"';
    }

    private static String each(List<Mail> mail, Function<Mail, String> text) {
        return mail.stream().map(text).collect(Collectors.joining(","));
    }

    /** By subject. A guest has other ids than the owner. */
    private static Map<String, String> ids(JmapUser user) {
        return user.call(
                        "Email/get",
                        "properties: ['subject'], ids: " + user.call("Email/query", "").get("ids"))
                .path("list")
                .valueStream()
                .collect(
                        Collectors.toMap(
                                it -> it.path("subject").asString(),
                                it -> it.path("id").toString()));
    }

    private void delete(JmapUser user, JmapUser owner, List<Mail> mail) {
        if (random.nextBoolean()) {
            Map<String, String> ids = ids(user.in(owner));
            jmap(
                    user.in(owner),
                    "Email/set",
                    "destroy: [" + each(mail, it -> ids.getOrDefault(it.subject, "")) + "]");
        } else {
            imap(
                    user,
                    "SELECT " + path(user, owner, mail.getFirst().mailbox),
                    "UID STORE " + each(mail, Mail::uid) + " +FLAGS (\\Deleted)",
                    "CLOSE");
        }
    }

    private void move(JmapUser user, JmapUser from, List<Mail> mail, JmapUser to, String mailbox) {
        if (from.equals(to) && mail.getFirst().mailbox.equals(mailbox)) {
            return;
        }
        String select = "SELECT " + path(user, from, mail.getFirst().mailbox);
        String uids = each(mail, Mail::uid);
        String target = path(user, to, mailbox);
        switch (random.nextInt(3)) {
            case 0 -> imap(user, select, "UID MOVE " + uids + " " + target);
            case 1 ->
                    imap(
                            user,
                            select,
                            "UID COPY " + uids + " " + target,
                            "UID STORE " + uids + " +FLAGS (\\Deleted)",
                            "EXPUNGE");
            default -> moveByJmap(user.in(to), from, mail, user.in(to).into(mailbox));
        }
    }

    private void moveByJmap(JmapUser there, JmapUser from, List<Mail> mail, String into) {
        Map<String, String> ids = ids(there.in(from));
        if (there.account().equals(from.account())) {
            jmap(
                    there,
                    "Email/set",
                    "update: {" + each(mail, it -> ids.get(it.subject) + ": {" + into + "}") + "}");
        } else {
            String copies =
                    each(
                            mail,
                            it ->
                                    "%s: {id: %s, %s}"
                                            .formatted(it.subject, ids.get(it.subject), into));
            jmap(
                    there,
                    "Email/copy",
                    "fromAccountId: '%s', onSuccessDestroyOriginal: true, create: {%s}"
                            .formatted(from.account(), copies));
        }
    }

    private void deleteByPop3(JmapUser user) throws IOException {
        steps.add("POP3 " + user.name());
        try (var client = Pop3Client.connect(user.api().server.pop3().orElseThrow().address())) {
            client.logIn(user.name(), user.password()).command("DELE 1");
            assertTrue(client.command("QUIT").startsWith("+OK"));
        }
    }

    private void removeTree() {
        List<String> tree;
        try (ImapClient client = ada.api().imap(ada.name())) {
            tree = mailboxes(client).stream().filter(it -> it.contains("Tax")).toList().reversed();
        }
        if (tree.contains("Tax") && random.nextBoolean()) {
            imap(ada, "RENAME Tax Trash/Tax");
        } else if (random.nextBoolean()) {
            tree.forEach(it -> imap(ada, "DELETE " + it));
        } else {
            List<String> ids =
                    tree.stream()
                            .map(it -> "'" + ada.id(it.replaceFirst(".*/", "")) + "'")
                            .toList();
            jmap(ada, "Mailbox/set", "onDestroyRemoveEmails: true, destroy: " + ids);
        }
    }

    private void imap(JmapUser user, String... commands) {
        steps.add(user.name() + " " + List.of(commands));
        user.imap(commands);
    }

    private void jmap(JmapUser user, String method, String arguments) {
        steps.add(user.name() + " " + method + " " + arguments);
        assertEquals("", JmapUser.refusal(user.call(method, arguments)), this::toString);
    }

    @Override
    public String toString() {
        return String.join("\n", steps).replace(ada.name(), "ada").replace(team.name(), "team");
    }
}
