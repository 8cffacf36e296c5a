package io.culver.transfer.mail;

import io.culver.model.ListedMailbox;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Normalization;
import io.culver.model.SpecialUse;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.mailfile.FoundFolder;
import java.text.Normalizer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Maps folders of an import source to mailboxes below {@code root}, and creates these when they are
 * needed.
 */
final class ImportedFolders {
    private final AccountMail mail;
    private final MailboxName root;
    private final Map<String, MailboxName> mailboxes = new HashMap<>();
    private final Map<String, MailboxName> renamed = new TreeMap<>();
    private final Set<MailboxName> existing = new HashSet<>();
    private final Map<MailboxName, String> refused = new HashMap<>();
    private final Set<MailboxName> subscribed = new HashSet<>();
    private final Map<SpecialUse, MailboxName> uses = new EnumMap<>(SpecialUse.class);

    ImportedFolders(AccountMail mail, MailboxName root) {
        this.mail = mail;
        this.root = root;
        for (ListedMailbox listed : mail.mailboxes()) {
            if (listed.id().isPresent()) {
                existing.add(listed.name());
            }
            if (listed.isSubscribed()) {
                subscribed.add(listed.name());
            }
            listed.use().ifPresent(use -> uses.put(use, listed.name()));
        }
    }

    /** The account's mailboxes with a special use. RFC 6154 */
    Map<SpecialUse, MailboxName> uses() {
        return Map.copyOf(uses);
    }

    /** The mailbox for the messages of a folder. */
    MailboxName mailbox(String folder) {
        return mailboxes.computeIfAbsent(folder, this::name);
    }

    private MailboxName name(String folder) {
        if (folder.isEmpty()) {
            return root;
        }
        String wanted = root.isInbox() ? folder : root.value() + MailboxName.SEPARATOR + folder;
        MailboxName name = ValidMailboxNames.nearest(wanted);
        boolean isSame =
                name.value().equalsIgnoreCase(Normalization.of(wanted, Normalizer.Form.NFC));
        if (!isSame) {
            renamed.put(folder, name);
        }
        return name;
    }

    /** Folders whose mailbox has another name, because no mailbox can have theirs. */
    Map<String, MailboxName> renamed() {
        return renamed;
    }

    /** Creates the mailbox unless it exists. Returns false if there is a {@link #refusal}. */
    boolean create(MailboxName name) {
        return create(name, Optional.empty());
    }

    /**
     * Creates the folder's mailbox unless it exists, and subscribes to it if the folder was
     * subscribed. The new mailbox gets the folder's special use, unless another mailbox has it.
     */
    MailboxName create(FoundFolder folder) {
        MailboxName name = mailbox(folder.name());
        name.parent().ifPresent(this::createParent);
        Optional<SpecialUse> use = folder.use().filter(each -> !uses.containsKey(each));
        if (create(name, use) && folder.isSubscribed() && subscribed.add(name)) {
            mail.subscribe(name);
        }
        return name;
    }

    /** Why the account has refused to create this mailbox. */
    Optional<String> refusal(MailboxName name) {
        return Optional.ofNullable(refused.get(name));
    }

    /** Also subscribes: many mail programs hide everything below an unsubscribed mailbox. */
    private void createParent(MailboxName name) {
        if (!existing.contains(name)) {
            name.parent().ifPresent(this::createParent);
            if (create(name) && subscribed.add(name)) {
                mail.subscribe(name);
            }
        }
    }

    private boolean create(MailboxName name, Optional<SpecialUse> use) {
        if (!existing.contains(name) && !refused.containsKey(name)) {
            try {
                mail.ensure(name, use);
                existing.add(name);
                use.ifPresent(it -> uses.put(it, name));
            } catch (MailException refusal) {
                if (!UploadBatch.MESSAGE_ERRORS.contains(refusal.error())) {
                    throw refusal;
                }
                refused.put(name, String.valueOf(refusal.getMessage()));
            }
        }
        return !refused.containsKey(name);
    }
}
