package io.culver.transfer.migration;

import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.model.SpecialUseNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.imap.protocol.ListInfo;

/** Lists the folders of the other server, and names the mailboxes that they become. */
final class RemoteFolders {
    /** Attributes of XLIST, Gmail's predecessor of SPECIAL-USE, that have other names there. */
    private static final Map<String, SpecialUse> XLIST =
            Map.of(
                    "\\allmail", SpecialUse.ALL,
                    "\\spam", SpecialUse.JUNK,
                    "\\starred", SpecialUse.FLAGGED);

    private final MigrationListener listener;
    private final Set<String> without;

    /**
     * @param without folders to skip, by their names there
     */
    RemoteFolders(Set<String> without, MigrationListener listener) {
        this.without = without;
        this.listener = listener;
    }

    /** Returns INBOX first, then the others by name. */
    List<RemoteFolder> read(RemoteConnection connection) throws IOException {
        List<ListInfo> listed = connection.list(listCommand(connection));
        RemoteNamespace namespace = RemoteNamespace.of(connection, listed);
        Set<String> subscribed = subscribed(connection, listed);
        List<RemoteFolder> folders = new ArrayList<>();
        Map<MailboxName, String> taken = new HashMap<>();
        for (ListInfo each : listed) {
            Optional<String> name = canOpen(each) ? name(each, namespace, taken) : Optional.empty();
            name.ifPresent(it ->
                    folders.add(
                            new RemoteFolder(
                                    each.name, it, use(each), subscribed.contains(each.name))));
        }
        folders.sort(Comparator.comparing(RemoteFolder::mailbox));
        return withGuessedUses(folders);
    }

    /**
     * Returns the subscribed folders, or all if the server has no LSUB, which IMAP4rev2 dropped:
     * many mail programs hide unsubscribed mailboxes.
     */
    static Set<String> subscribed(RemoteConnection connection, List<ListInfo> listed)
            throws IOException {
        List<ListInfo> subscribed;
        try {
            subscribed = connection.list("LSUB \"\" \"*\"");
        } catch (ServerRefusedException _) {
            subscribed = listed;
        }
        return subscribed.stream().map(it -> it.name).collect(Collectors.toSet());
    }

    static String listCommand(RemoteConnection connection) {
        if (connection.hasCapability("SPECIAL-USE")) {
            return connection.hasCapability("LIST-EXTENDED")
                    ? "LIST \"\" \"*\" RETURN (SPECIAL-USE)"
                    : "LIST \"\" \"*\"";
        }
        return connection.hasCapability("XLIST") ? "XLIST \"\" \"*\"" : "LIST \"\" \"*\"";
    }

    private Optional<String> name(
            ListInfo listed, RemoteNamespace namespace, Map<MailboxName, String> taken) {
        Optional<String> own = isInbox(listed) ? Optional.of("INBOX") : namespace.own(listed.name);
        if (own.isEmpty()) {
            listener.note(listed.name, "skipped: it belongs to another user");
            return Optional.empty();
        }
        if (without.contains(listed.name)) {
            listener.note(listed.name, "skipped, because of --without");
            return Optional.empty();
        }
        try {
            MailboxName name = new MailboxName(rewritten(own.get(), listed));
            String other = taken.putIfAbsent(name, listed.name);
            if (other != null) {
                listener.leftOut(listed.name, "would have the same name as " + other + ": " + name);
                return Optional.empty();
            }
            return Optional.of(name.isInbox() ? "" : name.value());
        } catch (IllegalArgumentException e) {
            listener.leftOut(listed.name, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Separates levels by a slash. A slash within a level becomes an underscore. */
    private String rewritten(String name, ListInfo listed) {
        if (listed.separator == MailboxName.SEPARATOR) {
            return name;
        }
        String kept = name.replace(MailboxName.SEPARATOR, '_');
        if (!kept.equals(name)) {
            listener.note(listed.name, "the slash in its name becomes _");
        }
        return kept.replace(listed.separator, MailboxName.SEPARATOR);
    }

    /** Angus Mail does not know that {@code \NonExistent} implies {@code \Noselect}. RFC 5258 §3 */
    static boolean canOpen(ListInfo listed) {
        return listed.canOpen
                && Stream.of(listed.attrs).noneMatch("\\NonExistent"::equalsIgnoreCase);
    }

    private static boolean isInbox(ListInfo listed) {
        return Stream.of(listed.attrs).anyMatch("\\Inbox"::equalsIgnoreCase);
    }

    static Optional<SpecialUse> use(ListInfo listed) {
        return Stream.of(listed.attrs)
                .flatMap(it ->
                        SpecialUse.parse(it)
                                .or(() ->
                                        Optional.ofNullable(XLIST.get(it.toLowerCase(Locale.ROOT))))
                                .stream())
                .findFirst();
    }

    /** Guesses special uses by folder names, except uses that the server announces. */
    private static List<RemoteFolder> withGuessedUses(List<RemoteFolder> folders) {
        Map<SpecialUse, String> given = new EnumMap<>(SpecialUse.class);
        folders.forEach(it -> it.use().ifPresent(use -> given.put(use, it.mailbox())));
        List<RemoteFolder> all = new ArrayList<>();
        for (RemoteFolder folder : folders) {
            Optional<SpecialUse> use =
                    folder.use()
                            .or(() ->
                                    SpecialUseNames.use(folder.mailbox())
                                            .filter(it -> given.putIfAbsent(it, "") == null));
            all.add(new RemoteFolder(folder.name(), folder.mailbox(), use, folder.isSubscribed()));
        }
        return all;
    }
}
