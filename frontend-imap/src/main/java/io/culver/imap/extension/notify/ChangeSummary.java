package io.culver.imap.extension.notify;

import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.State;
import io.culver.model.AccountNews;
import io.culver.model.AccountNews.Annotated;
import io.culver.model.AccountNews.Event;
import io.culver.model.AccountNews.Name;
import io.culver.model.AnnotationName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the changes that a client requested to be notified of, and announces the present state
 * of each changed mailbox once. RFC 5465 §5
 */
final class ChangeSummary {

    private final RequestedEvents requested;
    private final State.LoggedIn state;
    private final ShownInboxes inboxes;
    private final Map<MailboxName, Name> names = new HashMap<>();

    /** Mailboxes to announce with LIST, and the former name of those that were renamed. */
    private final Map<MailboxName, Optional<MailboxName>> listed = new LinkedHashMap<>();

    /** Annotations to announce with METADATA; the empty key stands for the account. */
    private final Map<Optional<MailboxName>, Set<AnnotationName>> annotated = new LinkedHashMap<>();

    /** Mailboxes to announce with STATUS. */
    private final Set<MailboxName> counted = new LinkedHashSet<>();

    ChangeSummary(AccountNews news, RequestedEvents requested, State.LoggedIn state) {
        this.requested = requested;
        this.state = state;
        this.inboxes = new ShownInboxes(state);
        news.names().forEach(each -> names.put(each.listed().name(), each));
    }

    /** Adds the STATUS of all mailboxes with requested message events. RFC 5465 §3.1 */
    void addAll() {
        names.keySet().stream().sorted().forEach(this::addMessages);
    }

    /** Adds the events that other sessions caused. */
    void addOthers(AccountNews news) {
        news.events().stream()
                .filter(event -> !state.account().isOwn(event.op()))
                .forEach(this::add);
        news.annotated().stream().filter(it -> !state.account().isOwn(it.op())).forEach(this::add);
    }

    private void addMessages(MailboxName name) {
        add(EventName.MESSAGE_NEW, name);
        add(EventName.FLAG_CHANGE, name);
    }

    private void add(Event event) {
        MailboxName name = event.mailbox();
        switch (event.kind()) {
            case MESSAGES -> add(EventName.MESSAGE_NEW, name);
            case FLAGS -> add(EventName.FLAG_CHANGE, name);
            case SUBSCRIPTION -> addSubscription(name);
            case NAME ->
                    event.before()
                            .ifPresentOrElse(
                                    old -> addRenamed(old, name), () -> addCreatedOrDeleted(name));
        }
    }

    private void add(Annotated change) {
        boolean isRequested =
                change.mailbox()
                        .map(it -> requested.include(EventName.MAILBOX_METADATA_CHANGE, listed(it)))
                        .orElseGet(() -> requested.include(EventName.SERVER_METADATA_CHANGE));
        if (isRequested) {
            annotated
                    .computeIfAbsent(change.mailbox(), _ -> new TreeSet<>())
                    .addAll(change.annotations());
        }
    }

    private void add(EventName event, MailboxName name) {
        if (requested.include(event, listed(name))) {
            counted.add(name);
        }
    }

    /** A mailbox that has just been unsubscribed still counts as subscribed. RFC 5465 §6.4 */
    private void addSubscription(MailboxName name) {
        ListedMailbox now = listed(name);
        if (requested.include(
                EventName.SUBSCRIPTION_CHANGE,
                new ListedMailbox(name, now.id(), now.use(), true))) {
            listed.putIfAbsent(name, Optional.empty());
        }
    }

    /** Adds the parent as well, because its children have changed. RFC 5465 §5.4 */
    private void addCreatedOrDeleted(MailboxName name) {
        addName(name);
        name.parent()
                .filter(it -> !state.session().names().hasOtherChildren(it))
                .ifPresent(this::addName);
        inboxes.above(name)
                .filter(it -> requested.include(EventName.MAILBOX_NAME, it))
                .ifPresent(it -> listed.putIfAbsent(it.name(), Optional.empty()));
    }

    private void addName(MailboxName name) {
        if (isNameRequested(name)) {
            listed.putIfAbsent(name, Optional.empty());
        }
    }

    private void addRenamed(MailboxName old, MailboxName name) {
        if (now(name).status().isEmpty()) { // renamed again since, or deleted
            addName(old);
            addName(name);
        } else if (isNameRequested(name) || isNameRequested(old)) {
            listed.put(name, Optional.of(old));
        }
    }

    /** The news of another user's account lack names that the client must not know. */
    private boolean isNameRequested(MailboxName name) {
        return names.containsKey(name) && requested.include(EventName.MAILBOX_NAME, listed(name));
    }

    /** The news contains the state of every mailbox that its events name. */
    private Name now(MailboxName name) {
        return Objects.requireNonNull(names.get(name));
    }

    private ListedMailbox listed(MailboxName name) {
        return now(name).listed();
    }

    void send(Responder out) {
        listed.forEach((name, old) ->
                out.send(
                        inboxes.describe(name, old)
                                .orElseGet(() -> ListNotification.of(now(name), old))));
        annotated.forEach((mailbox, names) -> out.send(new MetadataNotification(mailbox, names)));
        counted.forEach(name ->
                now(name)
                        .status()
                        .filter(status ->
                                !(state instanceof State.Selected it && it.isOf(status.id())))
                        .map(status -> new StatusNotification(name, status, showsModSeq(name)))
                        .ifPresent(out::send));
    }

    /** RFC 5465 §3.1, §5.2 */
    private boolean showsModSeq(MailboxName name) {
        return state.session().responseOptions().showsModSeqs()
                || requested.include(EventName.FLAG_CHANGE, listed(name));
    }
}
