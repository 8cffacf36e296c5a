package io.culver.mailbox.domain;

import io.culver.model.AclEntry;
import io.culver.model.AnnotationName;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.sieve.SeenIds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A simple and slow model of an account, which the real one must equal. */
final class NaiveAccount {
    private static final AnnotationName USE = AnnotationName.SPECIAL_USE;
    private static final Octets TRASH = Octets.wrap("\\Trash".getBytes(StandardCharsets.US_ASCII));

    private final TreeMap<String, Mailbox> mailboxes = new TreeMap<>();
    private final TreeSet<String> subscriptions = new TreeSet<>();
    private final Map<QuotaResource, QuotaSetting> quota = new TreeMap<>();
    private final Map<AnnotationName, Octets> annotations = new TreeMap<>();
    private long nextMailbox = 1;
    private long nextEmail = 1;

    record Message(long email, Flags flags, long modSeq, long size) {}

    /** The arrival of a message, or a change of its flags. */
    private record Touch(long uid, long seq, Optional<FlagChange> change) {}

    /** One mailbox. */
    static final class Mailbox {
        final long id;
        final TreeMap<Long, Message> messages = new TreeMap<>();
        private final List<Touch> touches = new ArrayList<>();
        long uidNext = 1;
        long highestModSeq;
        Map<AnnotationName, Octets> annotations = new TreeMap<>();
        final Map<String, AclEntry> acl = new HashMap<>();

        Mailbox(long id, long seq) {
            this.id = id;
            this.highestModSeq = seq;
        }

        Message message(long uid) {
            return Objects.requireNonNull(messages.get(uid));
        }

        void add(Message message, long seq) {
            touches.add(new Touch(uidNext, seq, Optional.empty()));
            messages.put(uidNext++, message);
            highestModSeq = seq;
        }

        long count(Flag flag) {
            return messages.values().stream().filter(it -> it.flags().contains(flag)).count();
        }
    }

    Map<String, Mailbox> mailboxes() {
        return mailboxes;
    }

    Set<String> subscriptions() {
        return subscriptions;
    }

    /**
     * Executes a request.
     *
     * @param seq the mod-sequence of the change, if there is one
     * @return whether anything changed; false if the request must be refused
     */
    boolean execute(Request request, long seq) {
        return switch (request) {
            case Request.CreateMailbox it -> create(it.name(), seq);
            case Request.DeleteMailbox it -> delete(it.name());
            case Request.RenameMailbox it -> rename(it.from(), it.to(), seq);
            case Request.Subscribe it -> subscriptions.add(it.name().value());
            case Request.Unsubscribe it -> subscriptions.remove(it.name().value());
            case Request.AppendMessages it -> append(it, seq);
            case Request.ReplaceMessage it -> replace(it, seq);
            case Request.RemoveMessages it -> expunge(it.mailbox(), it.uids(), true, seq);
            case Request.StoreFlags it -> store(it, seq);
            case Request.Planned _ -> false;
            case Request.RestoreSeen _ -> false; // only with other users
            case Request.Expunge it -> expunge(it.mailbox(), it.uids(), false, seq);
            case Request.ExpireMessages _,
                    Request.RestoreMessages _,
                    Request.RemoveCopies _,
                    Request.RemoveForwarded _ ->
                    false; // no client requests it
            case Request.CopyMessages it ->
                    transfer(it.mailbox(), it.uids(), it.target(), seq, false);
            case Request.MoveMessages it ->
                    transfer(it.mailbox(), it.uids(), it.target(), seq, true);
            case Request.SetQuota it -> setQuota(it);
            case Request.SetMetadata it -> setMetadata(it, seq);
            case Request.SetAcl it -> setAcl(it);
            case Request.RememberIds it ->
                    set(SeenIds.add(annotations, it.expiries(), it.now()), annotations);
            case Request.RenewUidValidity _ -> {
                mailboxes.values().forEach(it -> it.highestModSeq = seq);
                yield true;
            }
            case Request.ReserveEmailIds it -> {
                nextEmail += it.count();
                yield true;
            }
        };
    }

    Map<AnnotationName, Octets> annotations() {
        return annotations;
    }

    private boolean setAcl(Request.SetAcl request) {
        if (!mailboxes.containsKey(request.mailbox().value())) {
            return false;
        }
        Map<String, AclEntry> acl = byName(request.mailbox()).acl;
        var none = new AclEntry(request.identifier(), request.isNegative(), Rights.NONE);
        AclEntry before = acl.getOrDefault(none.name(), none);
        boolean isOfSameUser = before.identifier().equals(request.identifier());
        Rights after = request.change().applyTo(isOfSameUser ? before.rights() : Rights.NONE);
        if (after.isEmpty()) {
            return acl.remove(none.name()) != null;
        }
        var now = new AclEntry(request.identifier(), request.isNegative(), after);
        return !now.equals(acl.put(none.name(), now));
    }

    private boolean setMetadata(Request.SetMetadata request, long seq) {
        if (request.mailbox().isEmpty()) {
            return set(request.values(), annotations);
        }
        MailboxName name = request.mailbox().get();
        Octets use = request.values().getOrDefault(USE, Optional.empty()).orElse(Octets.EMPTY);
        boolean isUse = use.size() > 0;
        if (!mailboxes.containsKey(name.value()) || (name.isInbox() && isUse)) {
            return false;
        }
        if (isUse && (use.equals(TRASH) ? hasOtherUseBelow(name) : isInTrash(name))) {
            return false;
        }
        Mailbox mailbox = byName(name);
        for (Mailbox it : mailboxes.values()) {
            if (it != mailbox && isUse && it.annotations.remove(USE, use)) {
                it.highestModSeq = seq;
            }
        }
        boolean changed = set(request.values(), mailbox.annotations);
        mailbox.highestModSeq = changed ? seq : mailbox.highestModSeq;
        return changed;
    }

    private Optional<Octets> useOf(String name) {
        return Optional.ofNullable(mailboxes.get(name)).map(it -> it.annotations.get(USE));
    }

    /** No mailbox below the trash may have a special use. */
    private boolean isInTrash(MailboxName name) {
        return mailboxes.keySet().stream()
                .filter(it -> name.value().startsWith(it + "/"))
                .anyMatch(it -> useOf(it).equals(Optional.of(TRASH)));
    }

    private boolean hasOtherUseBelow(MailboxName name) {
        return below(name).stream()
                .flatMap(it -> useOf(it).stream())
                .anyMatch(it -> !it.equals(TRASH));
    }

    private static boolean set(
            Map<AnnotationName, Optional<Octets>> values, Map<AnnotationName, Octets> to) {
        Map<AnnotationName, Octets> before = Map.copyOf(to);
        values.forEach((name, value) ->
                value.filter(it -> !name.equals(USE) || it.size() > 0)
                        .ifPresentOrElse(it -> to.put(name, it), () -> to.remove(name)));
        return !to.equals(before);
    }

    private boolean setQuota(Request.SetQuota request) {
        Map<QuotaResource, QuotaSetting> before = Map.copyOf(quota);
        quota.putAll(request.settings());
        quota.values().removeIf(new QuotaSetting.Standard()::equals);
        return !quota.equals(before);
    }

    private boolean create(MailboxName name, long seq) {
        if (mailboxes.containsKey(name.value())) {
            return false;
        }
        name.parent().ifPresent(it -> create(it, seq));
        Mailbox created = new Mailbox(nextMailbox++, seq);
        name.parent().ifPresent(it -> created.acl.putAll(byName(it).acl));
        mailboxes.put(name.value(), created);
        return true;
    }

    private List<String> below(MailboxName name) {
        String prefix = name.value() + "/";
        return mailboxes.keySet().stream().filter(it -> it.startsWith(prefix)).toList();
    }

    private boolean delete(MailboxName name) {
        boolean isAllowed = !name.isInbox() && below(name).isEmpty();
        return isAllowed && mailboxes.remove(name.value()) != null;
    }

    private boolean rename(MailboxName from, MailboxName to, long seq) {
        if (!mailboxes.containsKey(from.value()) || mailboxes.containsKey(to.value())) {
            return false;
        }
        if (from.isInbox()) {
            create(to, seq);
            Mailbox inbox = byName(from);
            byName(to).annotations.putAll(inbox.annotations);
            move(inbox, byName(to), List.copyOf(inbox.messages.keySet()), seq);
            return true;
        }
        boolean movesAUse = useOf(from.value()).isPresent() || hasOtherUseBelow(from);
        if (to.isBelow(from) || (movesAUse && isInTrash(to))) {
            return false;
        }
        to.parent().ifPresent(it -> create(it, seq));
        List<String> all = new ArrayList<>(below(from));
        all.add(from.value());
        for (String it : all) {
            mailboxes.put(to.value() + it.substring(from.value().length()), mailboxes.remove(it));
        }
        return true;
    }

    private boolean append(Request.AppendMessages request, long seq) {
        Mailbox mailbox = mailboxes.get(request.mailbox().value());
        boolean isReserved =
                request.messages().stream().allMatch(it -> it.email().value() < nextEmail);
        if (mailbox == null || !isReserved) {
            return false;
        }
        for (NewMessage it : request.messages()) {
            mailbox.add(new Message(it.email().value(), it.flags(), seq, it.size().octets()), seq);
        }
        return true;
    }

    private boolean replace(Request.ReplaceMessage request, long seq) {
        Mailbox mailbox = byId(request.mailbox());
        boolean exists = mailbox.messages.containsKey(request.uid().value());
        var append = new Request.AppendMessages(request.target(), List.of(request.replacement()));
        if (!exists || !append(append, seq)) {
            return false;
        }
        mailbox.messages.remove(request.uid().value());
        mailbox.highestModSeq = seq;
        return true;
    }

    private List<Long> chosen(Mailbox mailbox, UidSet uids) {
        return mailbox.messages.keySet().stream().filter(it -> uids.contains(new Uid(it))).toList();
    }

    private boolean store(Request.StoreFlags request, long seq) {
        Mailbox mailbox = byId(request.mailbox());
        boolean changed = false;
        for (long uid : chosen(mailbox, request.uids())) {
            Message old = mailbox.message(uid);
            Flags flags = request.change().applyTo(old.flags());
            boolean isRefused =
                    request.unchangedSince().stream()
                            .anyMatch(it -> isRefused(mailbox, uid, request.change(), it.value()));
            if (!isRefused && !flags.equals(old.flags())) {
                mailbox.touches.add(new Touch(uid, seq, Optional.of(request.change())));
                mailbox.messages.put(uid, new Message(old.email(), flags, seq, old.size()));
                mailbox.highestModSeq = seq;
                changed = true;
            }
        }
        return changed;
    }

    private static boolean isRefused(Mailbox mailbox, long uid, FlagChange change, long since) {
        Message message = mailbox.message(uid);
        if (message.modSeq() <= since) {
            return false;
        }
        if (since == 0) {
            return change instanceof FlagChange.Replace
                    || change.flags().stream()
                            .anyMatch(it -> it.isSystem() || message.flags().contains(it));
        }
        return change instanceof FlagChange.Replace
                || mailbox.touches.stream()
                        .filter(it -> it.uid() == uid && it.seq() > since)
                        .anyMatch(
                                it -> it.change().stream().allMatch(past -> overlap(past, change)));
    }

    private static boolean overlap(FlagChange past, FlagChange change) {
        return past instanceof FlagChange.Replace
                || past.flags().stream().anyMatch(change.flags()::contains);
    }

    private boolean expunge(MailboxId id, UidSet uids, boolean withAnyFlags, long seq) {
        Mailbox mailbox = byId(id);
        boolean changed = false;
        for (long uid : chosen(mailbox, uids)) {
            if (withAnyFlags || mailbox.message(uid).flags().contains(Flag.DELETED)) {
                mailbox.messages.remove(uid);
                mailbox.highestModSeq = seq;
                changed = true;
            }
        }
        return changed;
    }

    private boolean transfer(
            MailboxId from, UidSet uids, MailboxName target, long seq, boolean isMove) {
        Mailbox source = byId(from);
        Mailbox to = mailboxes.get(target.value());
        List<Long> chosen = chosen(source, uids);
        if (to == null || chosen.isEmpty()) {
            return false;
        }
        if (isMove) {
            move(source, to, chosen, seq);
        } else {
            copy(source, to, chosen, seq);
        }
        return true;
    }

    private static void copy(Mailbox from, Mailbox to, List<Long> uids, long seq) {
        for (long uid : uids) {
            Message it = from.message(uid);
            to.add(new Message(it.email(), it.flags(), seq, it.size()), seq);
        }
    }

    private static void move(Mailbox from, Mailbox to, List<Long> uids, long seq) {
        if (!uids.isEmpty()) {
            copy(from, to, uids, seq);
            uids.forEach(from.messages::remove);
            from.highestModSeq = seq;
        }
    }

    private Mailbox byName(MailboxName name) {
        return Objects.requireNonNull(mailboxes.get(name.value()));
    }

    /** The mailbox with this id, or a new empty one that is not part of the account. */
    private Mailbox byId(MailboxId id) {
        return mailboxes.values().stream()
                .filter(it -> it.id == id.value())
                .findFirst()
                .orElseGet(() -> new Mailbox(id.value(), 0));
    }
}
