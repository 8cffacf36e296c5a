package io.culver.transfer.migration;

import io.culver.model.LoginName;
import io.culver.model.Rights;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.angus.mail.imap.ACL;

/**
 * Translates the access list of another server. Here, as in Cyrus, the entries of a user add up. In
 * Dovecot the narrowest kind replaces the others, which is how one person is excluded: that becomes
 * negative rights.
 */
final class SourceRights {
    /** From the weakest. */
    private enum Kind {
        ANYONE,
        AUTHENTICATED,
        GROUP,
        USER,
        OVERRIDE
    }

    private record Entry(Kind kind, String who, Rights rights) {}

    private final String folder;
    private final MigrationListener listener;
    private final List<Entry> positive = new ArrayList<>();
    private final Map<String, Rights> all = new LinkedHashMap<>();

    private SourceRights(String folder, MigrationListener listener) {
        this.folder = folder;
        this.listener = listener;
    }

    /** The rights by identifier, with a hyphen before negative ones, and without the owner. */
    static Map<String, Rights> of(
            RemoteConnection connection, String folder, String user, MigrationListener listener)
            throws IOException {
        Map<String, String> listed = new LinkedHashMap<>();
        for (ACL it : connection.acl(folder)) {
            listed.put(it.getName(), it.getRights().toString());
        }
        return of(listed, connection.addsUpRights(), folder, user, listener);
    }

    static Map<String, Rights> of(
            Map<String, String> listed,
            boolean addsUp,
            String folder,
            String user,
            MigrationListener listener) {
        var rights = new SourceRights(folder, listener);
        listed.forEach((name, letters) -> {
            String who = name.replaceFirst("^#?-?#?", "");
            if (!who.equals("owner") && !who.equalsIgnoreCase(user)) {
                rights.read(name, letters.replaceAll("[^lrswipkxteacd]", ""));
            }
        });
        rights.positive.forEach(it -> rights.add(it.who(), it.rights()));
        if (!addsUp) {
            rights.positive.forEach(rights::exclude);
        }
        return rights.all;
    }

    /** Leaves out the right to post alone: Cyrus gives it to anyone. */
    private void read(String name, String letters) {
        String who = name.replaceFirst("^-", "");
        try {
            if (who.startsWith("#")) {
                throw new IllegalArgumentException(
                        "they are of the global access list: set them on the folder there");
            }
            Kind kind = kind(who);
            String identifier =
                    kind == Kind.AUTHENTICATED
                            ? "anyone"
                            : new LoginName(who.replaceFirst("^group:|^!\\$?", "\\$")).value();
            Rights rights = letters.matches("p?") ? Rights.NONE : Rights.parse(letters);
            if (name.startsWith("-")) {
                add("-" + identifier, rights);
            } else {
                positive.add(new Entry(kind, identifier, rights));
            }
        } catch (IllegalArgumentException e) {
            listener.leftOut(folder + ", the rights of " + who, String.valueOf(e.getMessage()));
        }
    }

    private static Kind kind(String who) {
        if (who.equals("anyone") || who.equals("authenticated")) {
            return who.equals("anyone") ? Kind.ANYONE : Kind.AUTHENTICATED;
        }
        if (who.startsWith("!")) {
            return Kind.OVERRIDE;
        }
        return who.startsWith("$") || who.startsWith("group:") ? Kind.GROUP : Kind.USER;
    }

    private void add(String identifier, Rights rights) {
        if (!rights.isEmpty()) {
            all.merge(identifier, rights, Rights::plus);
        }
    }

    /**
     * Takes away what only weaker entries give. For a group, that also hits members who have it by
     * another entry.
     */
    private void exclude(Entry entry) {
        Rights replaced =
                positive.stream()
                        .filter(it -> it.kind().compareTo(entry.kind()) < 0)
                        .map(Entry::rights)
                        .reduce(Rights.NONE, Rights::plus)
                        .minus(entry.rights());
        add("-" + entry.who(), replaced);
        if (!replaced.isEmpty() && entry.kind() != Kind.USER) {
            listener.note(
                    folder,
                    "%s gets the negative rights %s, as its entry has replaced wider ones"
                            .formatted(entry.who(), replaced));
        }
    }
}
