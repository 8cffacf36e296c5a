package io.culver.jmap.mail;

import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.EmailChanges;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailState;
import io.culver.model.email.MailboxEdit;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.SetError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mailboxes of an account, joined with the user's {@link GuestSubscriptions} if it is
 * another's.
 */
record UserMailboxes(AccountEmails account, GuestSubscriptions subscriptions) {
    /**
     * The state of the emails, the suffix, and in a list of changes that has begun, the last id.
     */
    private static final Pattern STATE =
            Pattern.compile("([^~]*)(|~[0-9a-f]{12})(?:~~([0-9]{1,18}))?");

    private boolean isOwn() {
        return account.prefix().isEmpty();
    }

    String suffix() {
        return subscriptions.suffix(account);
    }

    String state() {
        return account.state() + suffix();
    }

    boolean isSubscribed(ListedMailbox it) {
        return isOwn() ? it.isSubscribed() : subscriptions.contain(account, it.name());
    }

    /**
     * If the subscriptions differ, each mailbox counts as updated, after the account's own changes.
     * Fails as {@link AccountEmails#changes}.
     */
    ObjectChanges changes(String since, int most) {
        Matcher parts = STATE.matcher(since);
        if (!parts.matches()) {
            throw EmailState.unknown();
        }
        boolean isSame = parts.group(2).equals(suffix());
        boolean isKnown = isSame && parts.group(3) == null;
        NavigableSet<Long> left = new TreeSet<>();
        if (!isKnown) {
            names().keySet().forEach(it -> left.add(it.value()));
            left.headSet(isSame ? Long.parseLong(parts.group(3)) : 0L, true).clear();
        }
        ObjectChanges it = account.changes(ObjectChanges.Type.MAILBOX, parts.group(1), most);
        if (isKnown || !it.reached().equals(account.state().toString())) {
            return new ObjectChanges(
                    it.reached() + since.substring(parts.end(1)),
                    it.created(),
                    it.updated(),
                    it.destroyed(),
                    it.isOnlyCounts());
        }
        List<Long> named =
                Stream.of(it.created(), it.updated(), it.destroyed())
                        .flatMap(List::stream)
                        .toList();
        named.forEach(left::remove);
        List<Long> updated = new ArrayList<>(it.updated());
        for (int room = most - named.size(); room > 0 && !left.isEmpty(); room--) {
            updated.add(left.removeFirst());
        }
        return new ObjectChanges(
                state() + (left.isEmpty() ? "" : "~~" + (left.first() - 1)),
                it.created(),
                updated,
                it.destroyed(),
                false);
    }

    EmailChanges change(Optional<String> ifInState) {
        String suffix = suffix();
        if (ifInState.filter(it -> !it.endsWith(suffix)).isPresent()) {
            throw SetError.mismatch();
        }
        return account.change(ifInState.map(it -> it.substring(0, it.length() - suffix.length())));
    }

    /** As {@link EmailChanges#edit}. A guest's subscriptions follow in further commits. */
    Optional<MailboxId> edit(EmailChanges changes, List<MailboxEdit> edits) {
        if (isOwn()) {
            return changes.edit(edits);
        }
        Map<MailboxId, MailboxName> before = names();
        Optional<MailboxId> created = changes.edit(edits);
        Map<MailboxId, Boolean> requested = new HashMap<>();
        edits.forEach(it ->
                it.isSubscribed()
                        .ifPresent(
                                is -> requested.put(it.id().or(() -> created).orElseThrow(), is)));
        try {
            subscribe(before, requested);
        } catch (MailException failure) {
            boolean isAlone =
                    edits.stream()
                            .allMatch(it ->
                                    it.kind() == MailboxEdit.Kind.UPDATE
                                            && it.name().isEmpty()
                                            && it.parent().isEmpty());
            throw isAlone
                    ? failure
                    : new MailException(
                            MailError.OUTCOME_UNKNOWN,
                            "The mailbox has changed, but not its subscription: "
                                    + failure.getMessage());
        }
        return created;
    }

    private void subscribe(Map<MailboxId, MailboxName> before, Map<MailboxId, Boolean> requested) {
        Map<MailboxName, Boolean> wanted = new LinkedHashMap<>();
        before.values().forEach(it -> wanted.put(it, false));
        try {
            names().forEach((id, name) ->
                    wanted.put(
                            name,
                            requested.getOrDefault(
                                    id,
                                    subscriptions.contain(
                                            account, before.getOrDefault(id, name)))));
        } catch (MailException failure) {
            if (failure.error()
                    != MailError
                            .NO_SUCH_ACCOUNT) { // the guest may have destroyed their last mailbox
                throw failure;
            }
        }
        wanted.forEach((name, is) -> subscriptions.set(account, name, is));
    }

    private Map<MailboxId, MailboxName> names() {
        return account.mailboxes(false).stream()
                .collect(Collectors.toMap(EmailMailbox::id, it -> it.listed().name()));
    }
}
