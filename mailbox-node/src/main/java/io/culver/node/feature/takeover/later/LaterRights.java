package io.culver.node.feature.takeover.later;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxId;
import io.culver.model.Octets;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.access.SupportConsent;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.audit.IdentityTargets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a later log of an account lets others read, and its filter send. */
public record LaterRights(Map<MailboxId, AccessControlList> acls, Annotations annotations) {
    /** Also matches in comments and strings, which stops a filter too many at worst. */
    private static final Pattern SENDS = Pattern.compile("(?i)\\b(redirect|notify|vacation)\\b");

    private static final Pattern INCLUDES = Pattern.compile("(?i)\\binclude\\b");

    /** Annotations that give access as long as they exist, with the words for their end. */
    private static final List<Map.Entry<AnnotationName, String>> MARKS =
            List.of(
                    Map.entry(SupportConsent.NAME, "the consent to support is withdrawn"),
                    Map.entry(AnnotationName.SHARED_ACCOUNT, "it is no shared account"));

    /** Keeps nothing of the messages. */
    public static LaterRights of(AccountState state) {
        return new LaterRights(
                state.mailboxes().stream()
                        .collect(Collectors.toMap(MailboxState::id, MailboxState::acl)),
                state.annotations());
    }

    /**
     * What a record had in common with this state, if only its {@link #digests} are left. All that
     * differs counts as revoked.
     */
    public static LaterRights sharedWith(AccountState own, Set<Confirmable> digests) {
        Map<MailboxId, AccessControlList> acls = new HashMap<>();
        for (MailboxState it : own.mailboxes()) {
            List<AclEntry> kept =
                    it.acl().entries().stream()
                            .filter(entry -> digests.contains(digest(it.id(), it.acl(), entry)))
                            .toList();
            acls.put(it.id(), new AccessControlList(kept));
        }
        SortedMap<AnnotationName, Octets> values = new TreeMap<>(own.annotations().values());
        values.entrySet().removeIf(it -> !digests.contains(digest(it)));
        return new LaterRights(acls, Annotations.of(values));
    }

    /** One for each annotation, and then for each share. */
    public List<Confirmable> digests() {
        List<Confirmable> all = new ArrayList<>();
        annotations.values().entrySet().forEach(it -> all.add(digest(it)));
        acls.forEach((id, acl) -> acl.entries().forEach(it -> all.add(digest(id, acl, it))));
        return all;
    }

    private static Confirmable digest(Map.Entry<AnnotationName, Octets> annotation) {
        return Confirmable.of(annotation.getKey().value(), annotation.getValue());
    }

    /** It includes the mailbox's negative rights, as they narrow the entry. */
    private static Confirmable digest(MailboxId mailbox, AccessControlList acl, AclEntry entry) {
        long denied =
                acl.entries().stream()
                        .filter(AclEntry::isNegative)
                        .mapToLong(it -> Confirmable.of(mailbox, it).digest())
                        .sum();
        return new Confirmable(Confirmable.of(mailbox, entry).digest() + denied);
    }

    /** Whether an account has anything that a later log could have revoked. */
    public static boolean concern(AccountState own) {
        Map<AnnotationName, Octets> values = own.annotations().values();
        return own.aclEntries() > 0
                || !Confirmations.of(own).all().isEmpty()
                || !IdentityTargets.revocable(own).isEmpty()
                || inUse(own.annotations()).values().stream().anyMatch(LaterRights::maySend)
                || MARKS.stream().anyMatch(it -> values.containsKey(it.getKey()));
    }

    public static boolean maySend(String script) {
        return SENDS.matcher(script).find();
    }

    /** The active script, and all that it may include. */
    private static Map<ScriptName, String> inUse(Annotations annotations) {
        UserScripts scripts = UserScripts.of(annotations.values());
        if (scripts.active().isEmpty()) {
            return Map.of();
        }
        String active = scripts.text(scripts.active().get());
        return INCLUDES.matcher(active).find()
                ? scripts.texts()
                : Map.of(scripts.active().get(), active);
    }

    private static Optional<ScriptName> active(Annotations annotations) {
        return UserScripts.of(annotations.values()).active();
    }

    /** Later shares and scripts are never taken, as they may be an intruder's. */
    public List<Repetition> repeatIn(AccountOwner owner) {
        AccountState own = owner.currentOutline();
        List<Repetition> all = new ArrayList<>();
        for (MailboxState mailbox :
                own.mailboxes().stream()
                        .sorted(Comparator.comparing(MailboxState::name))
                        .toList()) {
            for (Revocation it : revocations(mailbox)) {
                it.in(own).ifPresent(request -> all.add(repeating(it.words(own), request, owner)));
            }
        }
        Map<ScriptName, String> scripts = inUse(own.annotations());
        boolean isSame =
                scripts.equals(inUse(annotations))
                        && active(own.annotations()).equals(active(annotations));
        if (!isSame && scripts.values().stream().anyMatch(LaterRights::maySend)) {
            all.add(
                    repeating(
                            "the filter sends mail and was changed, so it is deactivated",
                            new Request.SetMetadata(Optional.empty(), UserScripts.deactivate()),
                            owner));
        }
        for (Map.Entry<AnnotationName, String> mark : MARKS) {
            if (own.annotations().values().containsKey(mark.getKey())
                    && !annotations.values().containsKey(mark.getKey())) {
                all.add(
                        repeating(
                                mark.getValue(),
                                new Request.SetMetadata(
                                        Optional.empty(), Map.of(mark.getKey(), Optional.empty())),
                                owner));
            }
        }
        all.addAll(identities(own, owner));
        confirmations(own, owner).ifPresent(all::add);
        return all;
    }

    /** One annotation has all properties of an identity, so each removal reads it anew. */
    private List<Repetition> identities(AccountState own, AccountOwner owner) {
        List<Repetition> all = new ArrayList<>();
        for (IdentityTargets.Target it : IdentityTargets.revokedSince(own, annotations)) {
            Runnable remove = () -> owner.executeAll(List.of(it.removal(owner.currentOutline())));
            all.add(Repetition.revoking("an identity loses " + it.text(), remove));
        }
        return all;
    }

    private Optional<Repetition> confirmations(AccountState own, AccountOwner owner) {
        Confirmations stored = Confirmations.of(own);
        Confirmations kept = stored.within(annotations);
        return kept.equals(stored)
                ? Optional.empty()
                : Optional.of(
                        repeating(
                                "confirmations of paused forwards, replies or shares have ended",
                                kept.request(),
                                owner));
    }

    /** The deletion of a mailbox has ended its shares, too. */
    private List<Revocation> revocations(MailboxState mailbox) {
        return Revocation.between(mailbox, acls.getOrDefault(mailbox.id(), AccessControlList.NONE));
    }

    private static Repetition repeating(String text, Request request, AccountOwner owner) {
        return Repetition.revoking(text, () -> owner.executeAll(List.of(request)));
    }
}
