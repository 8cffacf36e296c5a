package io.culver.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * What clients call the namespaces with the mailboxes of others. RFC 2342
 *
 * @param otherUsers the level above the login names of other users
 * @param shared the level above those of accounts that belong to nobody
 * @param explicitInbox whether another user's INBOX is a level below their login name, instead of
 *     that name itself
 */
public record NamespaceNames(String otherUsers, String shared, boolean explicitInbox) {
    /** Those of stored names. */
    public static final NamespaceNames STANDARD = new NamespaceNames("Other Users", "Shared", true);

    private static final String INBOX = "/INBOX";

    /**
     * @throws IllegalArgumentException if a name is not one level, is INBOX, or is the other name,
     *     too
     */
    public NamespaceNames {
        otherUsers = level(otherUsers);
        shared = level(shared);
        if (otherUsers.equals(shared) || otherUsers.equals("INBOX") || shared.equals("INBOX")) {
            throw new IllegalArgumentException(
                    "the namespaces need names that differ from each other and from INBOX");
        }
    }

    /** Normalizes a text that is one level with either separator, and has no wildcard. */
    static String level(String text) {
        if (text.isEmpty() || text.chars().anyMatch(c -> "./*%\u2024\u2215".indexOf(c) >= 0)) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not one level of a mailbox name");
        }
        return new MailboxName(text).value();
    }

    /** Whether a stored name is in one of the two namespaces. */
    public static boolean contain(MailboxName stored) {
        return STANDARD.both().contains(top(stored.value()));
    }

    /** Whether this is another user's INBOX that is shown as their login name. */
    boolean isImplicitInbox(MailboxName stored) {
        return !explicitInbox && stored.value().endsWith(INBOX) && isOfOtherUser(stored, 3);
    }

    private static boolean isOfOtherUser(MailboxName stored, int levels) {
        return top(stored.value()).equals(STANDARD.otherUsers) && stored.levels().size() == levels;
    }

    /** The stored name for a shown one that has the stored separator. */
    MailboxName toStored(MailboxName shown) {
        var stored = new MailboxName(rename(shown.value(), this, STANDARD));
        if (isImplicitInbox(stored)) {
            throw new IllegalArgumentException("another user's INBOX has their login name");
        }
        return !explicitInbox && isOfOtherUser(stored, 2)
                ? new MailboxName(stored.value() + INBOX)
                : stored;
    }

    /** The shown name, still with the stored separator. */
    String toShown(MailboxName stored) {
        String name = stored.value();
        return rename(
                isImplicitInbox(stored) ? name.substring(0, name.length() - INBOX.length()) : name,
                STANDARD,
                this);
    }

    /**
     * Renames the namespaces. Personal mailboxes with their new names get the names that become
     * free.
     */
    private static String rename(String name, NamespaceNames from, NamespaceNames to) {
        String top = top(name);
        int index = from.followedBy(to).indexOf(top);
        return index < 0 ? name : to.followedBy(from).get(index) + name.substring(top.length());
    }

    private List<String> followedBy(NamespaceNames others) {
        return Stream.concat(both().stream(), others.both().stream()).distinct().toList();
    }

    List<String> both() {
        return List.of(otherUsers, shared);
    }

    /** The first level of a name with the stored separator. */
    static String top(String name) {
        int end = name.indexOf(MailboxName.SEPARATOR);
        return end < 0 ? name : name.substring(0, end);
    }
}
