package io.culver.transfer.migration;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import io.culver.transfer.grpc.FollowedAccount;
import jakarta.mail.Quota;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.eclipse.angus.mail.imap.protocol.ListInfo;
import org.eclipse.angus.mail.imap.protocol.Status;

/**
 * What an account has at another server, apart from its messages.
 *
 * @param names those of the folders there, in the order of the account
 * @param isIncomplete whether the server has refused a folder
 */
record SourceLayout(List<String> names, FollowedAccount account, boolean isIncomplete) {
    private static final String INBOX = "INBOX";

    /** Reads it; a folder that cannot be taken over is left out. */
    static SourceLayout read(
            RemoteConnection connection,
            String user,
            Set<String> without,
            MigrationListener listener)
            throws IOException {
        List<ListInfo> listed = connection.list(RemoteFolders.listCommand(connection));
        RemoteNamespace namespace = RemoteNamespace.of(connection, listed);
        NameForm form = form(connection, listed, namespace);
        Map<MailboxName, ListInfo> folders = new TreeMap<>();
        for (ListInfo it : listed) {
            if (RemoteFolders.canOpen(it)
                    && namespace.own(it.name).isPresent()
                    && !without.contains(it.name)) {
                name(it.name, form, listener)
                        .map(name -> folders.putIfAbsent(name, it))
                        .filter(other -> !other.name.equals(it.name))
                        .ifPresent(other ->
                                listener.leftOut(
                                        it.name, "would have the same name as " + other.name));
            }
        }
        List<FollowedAccount.Folder> found = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Map.Entry<MailboxName, ListInfo> it : folders.entrySet()) {
            String name = it.getValue().name;
            Optional<SpecialUse> use =
                    RemoteFolders.use(it.getValue()).filter(_ -> !it.getKey().isInbox());
            try {
                found.add(
                        folder(
                                connection.status(name),
                                it.getKey(),
                                use,
                                SourceRights.of(connection, name, user, listener)));
                names.add(name);
            } catch (ServerRefusedException e) {
                listener.leftOut(name, "the server refuses: " + e.getMessage());
            }
        }
        List<MailboxName> subscriptions = new ArrayList<>();
        for (String name : new TreeSet<>(RemoteFolders.subscribed(connection, listed))) {
            subscription(name, namespace, form, listener).ifPresent(subscriptions::add);
        }
        return new SourceLayout(
                names,
                new FollowedAccount(
                        withSingleUses(found, listener),
                        subscriptions,
                        quota(connection),
                        form.annotations()),
                names.size() < folders.size());
    }

    private static NameForm form(
            RemoteConnection connection, List<ListInfo> listed, RemoteNamespace namespace)
            throws ServerRefusedException {
        ListInfo inbox =
                listed.stream()
                        .filter(it -> it.name.equalsIgnoreCase(INBOX))
                        .findFirst()
                        .orElseThrow(() -> new ServerRefusedException("the server lists no INBOX"));
        try {
            NameForm form = NameForm.of(inbox.separator, namespace.ownPrefix());
            return connection.hasCapability("UTF8=ACCEPT") ? form : form.withoutUtf8();
        } catch (IllegalArgumentException e) {
            throw new ServerRefusedException(
                    "Culver cannot show names as the server does: " + e.getMessage());
        }
    }

    private static Optional<MailboxName> name(
            String there, NameForm form, MigrationListener listener) {
        try {
            MailboxName name = form.toStored(there);
            if ((name.value() + "/").startsWith("Other Users/")) {
                throw new IllegalArgumentException("this name is for the mailboxes of others");
            }
            if (!name.isInbox() && !form.toShown(name).equals(there)) {
                listener.note(there, "is spelled otherwise here, so programs load it anew");
            }
            return Optional.of(name);
        } catch (IllegalArgumentException e) {
            listener.leftOut(there, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static Optional<MailboxName> subscription(
            String there, RemoteNamespace namespace, NameForm form, MigrationListener listener) {
        try {
            if (namespace.own(there).isEmpty()) {
                throw new IllegalArgumentException("it belongs to another user");
            }
            return Optional.of(form.toStored(there));
        } catch (IllegalArgumentException e) {
            listener.note(there, "its subscription is not kept: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static FollowedAccount.Folder folder(
            Status status, MailboxName name, Optional<SpecialUse> use, Map<String, Rights> rights)
            throws ServerRefusedException {
        if (status.uidvalidity < 1
                || status.uidvalidity > Uid.MAX
                || status.uidnext > Uid.MAX
                || status.total < 0) {
            throw new ServerRefusedException("it reports an invalid status");
        }
        return new FollowedAccount.Folder(
                name,
                new UidValidity(status.uidvalidity),
                Math.max(0, status.uidnext),
                Math.max(0, status.getItem("HIGHESTMODSEQ")),
                status.total,
                use,
                rights);
    }

    /**
     * Dovecot gives a special use to several names. The fullest folder is the one in use; among
     * equals, that of the usual name.
     */
    private static List<FollowedAccount.Folder> withSingleUses(
            List<FollowedAccount.Folder> folders, MigrationListener listener) {
        Map<SpecialUse, FollowedAccount.Folder> chosen = new HashMap<>();
        for (FollowedAccount.Folder folder : folders) {
            folder.use()
                    .ifPresent(
                            use -> chosen.merge(use, folder, BinaryOperator.maxBy(byFitness(use))));
        }
        List<FollowedAccount.Folder> all = new ArrayList<>();
        for (FollowedAccount.Folder it : folders) {
            Optional<SpecialUse> use = it.use().filter(each -> it.equals(chosen.get(each)));
            if (!use.equals(it.use())) {
                listener.note(
                        it.name().value(),
                        "another folder has the special use " + it.use().orElseThrow().attribute());
            }
            all.add(
                    new FollowedAccount.Folder(
                            it.name(),
                            it.validity(),
                            it.next(),
                            it.highest(),
                            it.messages(),
                            use,
                            it.rights()));
        }
        return all;
    }

    private static Comparator<FollowedAccount.Folder> byFitness(SpecialUse use) {
        return Comparator.comparingLong(FollowedAccount.Folder::messages)
                .thenComparing(folder -> use.attribute().equalsIgnoreCase("\\" + folder.name()));
    }

    /** A server without QUOTA says nothing about the limits. RFC 9208 §5 */
    private static Map<QuotaResource, QuotaSetting> quota(RemoteConnection connection)
            throws IOException {
        Map<QuotaResource, QuotaSetting> settings = new HashMap<>();
        if (connection.hasCapability("QUOTA")) {
            List<Quota.Resource> limits = connection.limits();
            for (QuotaResource resource : List.of(QuotaResource.STORAGE, QuotaResource.MESSAGE)) {
                settings.put(resource, lowestLimit(resource, limits));
            }
        }
        return settings;
    }

    private static QuotaSetting lowestLimit(QuotaResource resource, List<Quota.Resource> limits) {
        long unit = resource == QuotaResource.STORAGE ? 1024 : 1;
        return limits.stream()
                .filter(reported -> reported.name.equalsIgnoreCase(resource.name()))
                .map(reported -> reported.limit)
                .filter(limit -> limit >= 0 && limit <= Long.MAX_VALUE / unit)
                .map(limit -> limit * unit)
                .min(Long::compare)
                .<QuotaSetting>map(QuotaSetting.AtMost::new)
                .orElseGet(QuotaSetting.Standard::new);
    }
}
