package io.culver.mailbox.maildrop;

import io.culver.mailbox.codec.UidlPageCodec;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps the unique ids of POP3 from changing. Page 0 has the format and the former values of
 * UIDVALIDITY; the others have the ids of another server.
 */
public final class AccountUidls {
    /** A page has up to 40 KiB; with the longest ids of another server, 135. */
    private static final int UIDS_PER_PAGE = 512;

    private final UidlPages pages;
    private final AccountOwners owners;

    public AccountUidls(UidlPages pages, AccountOwners owners) {
        this.pages = pages;
        this.owners = owners;
    }

    /** Passes on all that is stored, page by page. */
    public void read(AccountId account, Consumer<Uidls> out) {
        UidlPages.forEach(pages, account, page -> out.accept(UidlPageCodec.decode(page.value())));
    }

    public Uidls read(AccountId account) {
        List<Uidls> parts = new ArrayList<>();
        read(account, parts::add);
        return Uidls.of(parts);
    }

    /**
     * Records that the messages of INBOX keep their UIDVALIDITY for POP3. To be called before it is
     * renewed: until then, the record has no effect.
     */
    public void keepAcrossRenewal(AccountId account, AccountState state) {
        state.mailbox(MailboxName.INBOX).ifPresent(inbox -> keepAcrossRenewal(account, inbox));
    }

    private void keepAcrossRenewal(AccountId account, MailboxState inbox) {
        Uidls before = readOrDiscard(account);
        // After a restore, the pages can be newer than the log.
        List<Uidls.Former> former = new ArrayList<>(before.former());
        former.removeIf(it -> it.validity().value() >= inbox.uidValidity().value());
        if (former.isEmpty() || !former.getLast().next().equals(inbox.uidNext())) {
            former.add(new Uidls.Former(inbox.uidValidity(), inbox.uidNext()));
        }
        put(account, 0, new Uidls(former, Map.of(), before.format()));
        Map<Uid, String> kept = new HashMap<>(before.kept());
        kept.keySet().removeIf(uid -> uid.compareTo(inbox.uidNext()) >= 0);
        replace(account, before.kept(), kept);
    }

    /** Damaged pages must not keep clients of IMAP from learning that their caches are wrong. */
    private Uidls readOrDiscard(AccountId account) {
        try {
            return read(account);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            pages.deleteAll(account);
            return Uidls.NONE;
        }
    }

    /**
     * Sets the unique ids of messages in INBOX; an empty one stands for the computed one. Forgets
     * those of expunged messages. Fails with {@code NO_SUCH_MESSAGE}, or {@code INVALID} if two
     * messages would have the same id; then nothing is changed.
     *
     * @return all kept ids
     */
    public Map<Uid, String> keep(AccountId account, Map<Uid, String> changes) {
        UidSet present = inbox(account).messages().uids();
        for (Uid uid : changes.keySet()) {
            if (!present.contains(uid)) {
                throw new MailException(
                        MailError.NO_SUCH_MESSAGE, "INBOX has no message with UID " + uid.value());
            }
        }
        Map<Uid, String> before = read(account).kept();
        Map<Uid, String> after = new TreeMap<>(before);
        after.putAll(changes);
        after.entrySet().removeIf(it -> it.getValue().isEmpty() || !present.contains(it.getKey()));
        Map<String, Uid> seen = new HashMap<>();
        after.forEach((uid, uidl) -> {
            Uid other = seen.put(uidl, uid);
            if (other != null) {
                throw new MailException(
                        MailError.INVALID,
                        "UID %s and UID %s would have the same UIDL"
                                .formatted(other.value(), uid.value()));
            }
        });
        if (!changes.isEmpty()) {
            replace(account, before, after);
        }
        return after;
    }

    /** Stores these in place of what was read before; writes only the pages that differ. */
    public void replace(AccountId account, Uidls before, Uidls after) {
        replace(account, before.kept(), after.kept());
        if (!before.former().equals(after.former()) || !before.format().equals(after.format())) {
            put(account, 0, new Uidls(after.former(), Map.of(), after.format()));
        }
    }

    private MailboxState inbox(AccountId account) {
        return owners.owner(account)
                .current()
                .mailbox(MailboxName.INBOX)
                .orElseThrow(() ->
                        new MailException(MailError.NO_SUCH_MAILBOX, "The account has no INBOX"));
    }

    /** Writes the pages that differ. */
    private void replace(AccountId account, Map<Uid, String> before, Map<Uid, String> after) {
        Map<Integer, Map<Uid, String>> old = byPage(before);
        Map<Integer, Map<Uid, String>> now = byPage(after);
        old.keySet().forEach(number -> now.putIfAbsent(number, Map.of()));
        now.forEach((number, kept) -> {
            if (!kept.equals(old.get(number))) {
                put(account, number, new Uidls(List.of(), kept));
            }
        });
    }

    private static Map<Integer, Map<Uid, String>> byPage(Map<Uid, String> kept) {
        Map<Integer, Map<Uid, String>> all = new TreeMap<>();
        kept.forEach((uid, uidl) ->
                all.computeIfAbsent(1 + (int) (uid.value() / UIDS_PER_PAGE), _ -> new HashMap<>())
                        .put(uid, uidl));
        return all;
    }

    private void put(AccountId account, int number, Uidls uidls) {
        pages.put(account, new UidlPages.Page(number, UidlPageCodec.encode(uidls)));
    }
}
