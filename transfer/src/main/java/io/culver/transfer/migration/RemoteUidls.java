package io.culver.transfer.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import io.culver.model.UidlFormat;
import io.culver.model.Uidls;
import io.culver.transfer.mailfile.ContentDigest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the UIDLs that another server gives to the messages of INBOX: the usual format that makes
 * most of them, and the others one by one.
 */
final class RemoteUidls {
    /** Those of Dovecot, Cyrus and UW. */
    private static final List<String> FORMATS =
            List.of("%08Xu%08Xv", "%v.%u", "%v-%u", "%08Xv%08Xu", "%u");

    private static final String INBOX = "INBOX";

    private final RemoteMail imap;
    private final MigrationListener listener;

    RemoteUidls(RemoteMail imap, MigrationListener listener) {
        this.imap = imap;
        this.listener = listener;
    }

    /**
     * Compares by POP3. Deletes nothing there.
     *
     * @param stored what an earlier run has found, which need not be searched again
     */
    Uidls read(RemoteServer server, RemoteLogin login, UidValidity validity, Uidls stored)
            throws IOException {
        try (var pop3 = new LineConnection(server)) {
            logIn(pop3, login);
            Map<String, String> unknown = new LinkedHashMap<>();
            for (String line : lines(pop3, "UIDL")) {
                String[] parts = line.split(" ", -1);
                if (parts.length < 2 || !parts[0].matches("[0-9]{1,10}")) {
                    throw new IOException("the server sent an invalid list of UIDLs");
                }
                unknown.put(parts[0], parts[1]);
            }
            Map<Uid, RemoteMessage> messages =
                    fetch(UidSet.of(new Uid(1), new Uid(Uid.MAX)), "(UID RFC822.SIZE)");
            Set<String> all = Set.copyOf(unknown.values());
            String format = bestFormat(stored, messages.keySet(), validity, all);
            Function<Uid, String> computed = computed(format, validity);
            Map<Uid, String> kept = new HashMap<>(stored.kept());
            kept.entrySet()
                    .removeIf(it ->
                            !messages.containsKey(it.getKey()) || !all.contains(it.getValue()));
            Set<String> found = new HashSet<>(kept.values());
            messages.keySet().removeAll(kept.keySet());
            messages.keySet()
                    .removeIf(uid ->
                            all.contains(computed.apply(uid)) && found.add(computed.apply(uid)));
            unknown.values().removeAll(found);
            kept.putAll(byHeaders(pop3, unknown, messages));
            pop3.send("QUIT");
            return new Uidls(List.of(), kept, format);
        }
    }

    /** The format that computes the most of the server's UIDLs. The stored format wins a tie. */
    private static String bestFormat(
            Uidls stored, Set<Uid> uids, UidValidity validity, Set<String> uidls) {
        ToLongFunction<String> matches =
                format ->
                        uids.stream()
                                .map(computed(format, validity))
                                .filter(uidls::contains)
                                .count();
        Stream<String> earlier = Stream.of(stored.format()).filter(format -> !format.isEmpty());
        return Stream.concat(earlier, FORMATS.stream())
                .max(Comparator.comparingLong(matches))
                .orElseThrow();
    }

    private static Function<Uid, String> computed(String format, UidValidity validity) {
        UidlFormat parsed = UidlFormat.parse(format);
        return uid -> parsed.of(uid, validity, Uidls.NONE);
    }

    /**
     * Matches messages by their headers. Those with the same header are matched by size, then in
     * their order.
     *
     * @param unknown UIDLs by the numbers of their messages
     */
    private Map<Uid, String> byHeaders(
            LineConnection pop3, Map<String, String> unknown, Map<Uid, RemoteMessage> messages)
            throws IOException {
        Map<Uid, String> matched = new HashMap<>();
        Map<String, List<RemoteMessage>> byHeader =
                unknown.isEmpty() ? Map.of() : groupByHeader(List.copyOf(messages.values()));
        for (Map.Entry<String, String> it : unknown.entrySet()) {
            List<RemoteMessage> same =
                    byHeader.getOrDefault(
                            digest(lines(pop3, "TOP " + it.getKey() + " 0").stream()), List.of());
            if (same.isEmpty() || !Uidls.isValid(it.getValue())) {
                listener.leftOut(
                        "POP3, message " + it.getKey(),
                        same.isEmpty()
                                ? "IMAP shows no message with its header"
                                : "its UIDL is malformed");
                continue;
            }
            String size = same.size() == 1 ? "" : ok(pop3, "LIST " + it.getKey());
            RemoteMessage message =
                    same.stream()
                            .filter(each -> size.endsWith(" " + each.size()))
                            .findFirst()
                            .orElse(same.getFirst());
            same.remove(message);
            matched.put(message.uid(), it.getValue());
        }
        if (messages.size() > matched.size()) {
            listener.note(
                    INBOX,
                    "POP3 does not show %s of its messages: see culver.pop3.hide-keyword"
                            .formatted(messages.size() - matched.size()));
        }
        return matched;
    }

    /** Fetches the headers by IMAP, and groups the messages by the digests of those. */
    private Map<String, List<RemoteMessage>> groupByHeader(List<RemoteMessage> messages)
            throws IOException {
        Map<String, List<RemoteMessage>> groups = new HashMap<>();
        for (List<RemoteMessage> batch : FolderMigration.batches(messages)) {
            UidSet.Builder uids = UidSet.builder();
            batch.forEach(message -> uids.add(message.uid()));
            Map<Uid, RemoteMessage> fetched = fetch(uids.build(), "(UID BODY.PEEK[HEADER])");
            for (RemoteMessage message : batch) {
                Optional<Octets> header =
                        Optional.ofNullable(fetched.get(message.uid()))
                                .flatMap(RemoteMessage::content);
                if (header.isPresent()) {
                    String digest = digest(new String(header.get().toArray(), ISO_8859_1).lines());
                    groups.computeIfAbsent(digest, _ -> new ArrayList<>()).add(message);
                }
            }
        }
        return groups;
    }

    private static String digest(Stream<String> lines) {
        String header = lines.takeWhile(it -> !it.isEmpty()).collect(Collectors.joining("\n"));
        return ContentDigest.of(Octets.wrap(header.getBytes(ISO_8859_1)));
    }

    private Map<Uid, RemoteMessage> fetch(UidSet uids, String items) throws IOException {
        return imap.requestWithRetries(connection -> {
            Map<Uid, RemoteMessage> all = new TreeMap<>();
            var _ = connection.examine(INBOX);
            connection.fetch(
                    uids,
                    items,
                    message -> all.merge(message.uid(), message, RemoteUidls::withRequestedItems),
                    _ -> {});
            return all;
        });
    }

    /**
     * Chooses between two FETCH responses for one message, of which one may have only its flags.
     */
    private static RemoteMessage withRequestedItems(RemoteMessage first, RemoteMessage next) {
        return first.size() > 0 || first.content().isPresent() ? first : next;
    }

    private static void logIn(LineConnection pop3, RemoteLogin login) throws IOException {
        var _ = ok(pop3.line());
        if (pop3.needsStartTls()) {
            ok(pop3, "STLS");
            pop3.encrypt();
        }
        if (login.master().isPresent()) {
            ok(pop3, "AUTH PLAIN");
            ok(pop3, LineConnection.plain(login));
        } else {
            ok(pop3, "USER " + login.user());
            ok(pop3, "PASS " + new String(login.password().reveal(), UTF_8));
        }
    }

    private static List<String> lines(LineConnection pop3, String command) throws IOException {
        ok(pop3, command);
        List<String> lines = new ArrayList<>();
        for (String line = pop3.line(); !line.equals("."); line = pop3.line()) {
            lines.add(line.startsWith(".") ? line.substring(1) : line);
        }
        return lines;
    }

    @CanIgnoreReturnValue
    private static String ok(LineConnection pop3, String command) throws IOException {
        pop3.send(command);
        return ok(pop3.line());
    }

    private static String ok(String response) throws ServerRefusedException {
        if (!response.startsWith("+")) {
            throw new ServerRefusedException(response);
        }
        return response;
    }
}
