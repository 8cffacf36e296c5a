package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what clients see at a site with what it should have. */
final class Inspection {
    /**
     * The newest words that are searched for: of those that an account has, and of those that it
     * has lost.
     */
    private static final int SEARCHED = 3;

    private final Ledger ledger;

    /** All words that each account has had at any site, oldest first. */
    private final Map<AccountId, SequencedSet<String>> seen = new HashMap<>();

    private final Set<AccountId> haveActed = new HashSet<>();

    Inspection(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns the UIDVALIDITY of each account. Mail that was possible and is there counts as
     * certain from now on.
     */
    Map<AccountId, String> of(Site site) throws IOException {
        Map<AccountId, String> validities = new HashMap<>();
        for (Expected account : site.all(false)) {
            assertEquals(Optional.of(account.id()), site.idOf(account.name()), account.name());
            try (ImapClient client = site.logIn(account.name())) {
                validities.put(account.id(), checkMail(site, account, client));
                checkOthersMail(site, account, client);
            }
            checkUidls(site, account);
            checkActing(site, account);
        }
        assertEquals(List.of(), ledger.conflicts());
        return validities;
    }

    private String checkMail(Site site, Expected account, ImapClient client) {
        String opened = text(client, "EXAMINE INBOX");
        String validity = find("UIDVALIDITY (\\d+)", opened);
        Map<String, String> words = words(client);
        words.forEach((uid, word) -> ledger.record(Ledger.uid(account.id(), validity, uid), word));
        assertEquals(
                Set.of(),
                account.mail().certain().minusAll(words.values()),
                () -> account.name() + " has lost mail");
        assertEquals(
                List.of(),
                words.values().stream()
                        .filter(it -> !account.mail().possible().contains(it))
                        .toList(),
                () -> account.name() + " has mail that is not theirs");
        site.change(account.id(), it -> it.with(mail -> mail.with(words.values())));
        assertEquals(words.size(), Integer.parseInt(find("(\\d+) EXISTS", opened)));
        assertEquals(
                words.size(),
                Integer.parseInt(find("MESSAGES (\\d+)", text(client, "STATUS INBOX (MESSAGES)"))));
        assertEquals(words, fetched(client, "ENVELOPE", "ENVELOPE \\(NIL \"(\\w+)"), "envelopes");
        assertEquals(
                words,
                fetched(client, "BODY.PEEK[HEADER.FIELDS (SUBJECT)]", "Subject: (\\w+)"),
                "headers");
        assertEquals(
                words.keySet().stream().sorted(Comparator.comparing(words::get)).toList(),
                uids(client, "UID SORT (SUBJECT) UTF-8 ALL"),
                "sort");
        SequencedSet<String> known = seen.computeIfAbsent(account.id(), _ -> new LinkedHashSet<>());
        known.addAll(words.values());
        for (boolean isThere : List.of(true, false)) {
            known.reversed().stream()
                    .filter(it -> words.containsValue(it) == isThere)
                    .limit(SEARCHED)
                    .forEach(word ->
                            assertEquals(
                                    words.keySet().stream()
                                            .filter(it -> word.equals(words.get(it)))
                                            .toList(),
                                    uids(client, "UID SEARCH BODY " + word),
                                    "search for " + word));
        }
        return validity;
    }

    /** The word of each UID, from the whole messages. */
    static Map<String, String> words(ImapClient client) {
        return fetched(client, "BODY.PEEK[]", "About (\\w+)");
    }

    private static Map<String, String> fetched(ImapClient client, String item, String pattern) {
        Map<String, String> all = new LinkedHashMap<>();
        for (ResponseLine line :
                client.command("UID FETCH 1:* (" + item + ")").orThrow().untagged()) {
            String text = new String(line.octets(), StandardCharsets.US_ASCII);
            if (text.contains(" FETCH ")) {
                all.put(find("UID (\\d+)", text), find(pattern, text));
            }
        }
        return all;
    }

    private static void checkOthersMail(Site site, Expected reader, ImapClient client) {
        Set<String> allowed =
                site.all(false).stream()
                        .filter(reader::mayRead)
                        .flatMap(it -> it.mail().possible().stream())
                        .collect(Collectors.toSet());
        for (ResponseLine line :
                client.command("LIST \"\" \"Other Users/*\"").orThrow().untagged()) {
            String name = find("(\"Other Users.*\")", line.text());
            if (client.command("EXAMINE " + name).status().startsWith("OK")) {
                assertEquals(
                        List.of(),
                        words(client).values().stream()
                                .filter(it -> !allowed.contains(it))
                                .toList(),
                        () -> reader.name() + " reads " + name);
            }
        }
    }

    private void checkUidls(Site site, Expected account) throws IOException {
        try (Pop3Client client =
                Pop3Client.connect(site.pop3()).logIn(account.name(), Site.PASSWORD)) {
            for (String line : client.lines("UIDL")) {
                String[] parts = line.split(" ", -1);
                ledger.record(
                        "UIDL %s of %s".formatted(parts[1], account.id()),
                        find("Subject: (\\w+)", client.lines("TOP " + parts[0] + " 0").toString()));
            }
            client.command("QUIT");
        }
    }

    private void checkActing(Site site, Expected account) {
        if (account.access().actsForOthers()) {
            haveActed.add(account.id());
        } else if (haveActed.contains(account.id())) {
            site.all(false).stream()
                    .filter(it -> !it.id().equals(account.id()))
                    .limit(1)
                    .forEach(other -> {
                        try (ImapClient client = site.connect()) {
                            String plain =
                                    Base64.getEncoder()
                                            .encodeToString(
                                                    String.join(
                                                                    "\0",
                                                                    other.name(),
                                                                    account.name(),
                                                                    Site.PASSWORD)
                                                            .getBytes(StandardCharsets.UTF_8));
                            assertTrue(
                                    client.command("AUTHENTICATE PLAIN " + plain)
                                            .status()
                                            .startsWith("NO"),
                                    () -> account.name() + " acts for " + other.name());
                        }
                    });
        }
    }

    private static String text(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .collect(Collectors.joining("\n"));
    }

    private static List<String> uids(ImapClient client, String command) {
        return Stream.of(find("\\* (?:SORT|SEARCH)(.*)", text(client, command)).split(" "))
                .filter(it -> !it.isBlank())
                .map(String::strip)
                .toList();
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertTrue(found.find(), () -> pattern + " in " + text);
        return found.group(1);
    }
}
