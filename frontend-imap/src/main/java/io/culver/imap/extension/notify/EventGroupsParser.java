package io.culver.imap.extension.notify;

import io.culver.imap.extension.notify.RequestedEvents.Group;
import io.culver.imap.extension.notify.RequestedEvents.OfSelected;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.CommandFailedException;
import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.ResponseCode;
import io.culver.imap.protocol.Subtrees;
import io.culver.imap.protocol.UnsolicitedFetch;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.MailboxName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses {@code event-groups = event-group *(SP event-group)}. RFC 5465 §8 */
final class EventGroupsParser {

    private final UnsolicitedFetch unsolicitedFetch;
    private final ArgumentReader in;
    private final List<Group> groups = new ArrayList<>();
    private Optional<OfSelected> selected = Optional.empty();
    private boolean hasUnknown;
    private int mailboxCount;

    EventGroupsParser(UnsolicitedFetch unsolicitedFetch, ArgumentReader in) {
        this.unsolicitedFetch = unsolicitedFetch;
        this.in = in;
    }

    RequestedEvents read() {
        do {
            in.open();
            readGroup();
            in.close();
        } while (in.accept(' '));
        if (hasUnknown) {
            // NO, not BAD, with the supported events: RFC 5465 §3.1
            ResponseCode code =
                    out -> out.atom("BADEVENT ").list(EventName.texts(), name -> out.atom(name));
            throw new CommandFailedException(Reply.no(code, "Unsupported event").status());
        }
        return new RequestedEvents(selected.orElse(OfSelected.NOTHING), groups);
    }

    /** {@code filter-mailboxes SP events} */
    private void readGroup() {
        boolean isDelayed = in.isKeywordNext("SELECTED-DELAYED");
        if (isDelayed || in.isKeywordNext("SELECTED")) {
            if (selected.isPresent()) {
                throw in.error("at most one of SELECTED and SELECTED-DELAYED");
            }
            in.atom();
            List<FetchItem.Attribute> newMessages = new ArrayList<>();
            Set<EventName> events = events(true, newMessages);
            selected = Optional.of(new OfSelected(events, isDelayed, newMessages));
        } else {
            groups.add(new Group(filter(), events(false, List.of())));
        }
    }

    /** {@code filter-mailboxes-other} */
    private MailboxFilter filter() {
        if (in.acceptKeyword("PERSONAL") || in.acceptKeyword("INBOXES")) {
            return new MailboxFilter.All();
        }
        if (in.acceptKeyword("SUBSCRIBED")) {
            return new MailboxFilter.Subscribed();
        }
        if (in.acceptKeyword("SUBTREE")) {
            Set<MailboxName> tops = mailboxes();
            return new MailboxFilter.Subtree(tops, new Subtrees(tops, in.names()));
        }
        if (in.acceptKeyword("MAILBOXES")) {
            return new MailboxFilter.Named(mailboxes());
        }
        throw in.error("mailbox filter");
    }

    /** {@code one-or-more-mailbox = mailbox / "(" mailbox *(SP mailbox) ")"} */
    private Set<MailboxName> mailboxes() {
        in.space();
        List<MailboxName> named = in.isNext('(') ? in.list(in::mailbox) : List.of(in.mailbox());
        if (named.isEmpty()) {
            throw in.error("mailbox");
        }
        mailboxCount += named.size();
        if (mailboxCount > FrontendLimits.NOTIFY_NAMES) {
            throw new CommandFailedException(
                    Reply.no(Code.NOTIFICATIONOVERFLOW, "Too many mailboxes").status());
        }
        return new HashSet<>(named);
    }

    /**
     * {@code events = ("(" event *(SP event) ")") / "NONE"}. The parentheses are optional, because
     * examples of the RFC lack them.
     */
    private Set<EventName> events(boolean isOfSelected, List<FetchItem.Attribute> newMessages) {
        if (in.space().acceptKeyword("NONE")) {
            return Set.of();
        }
        boolean isList = in.isNext('(');
        if (isList) {
            in.open();
        }
        Set<EventName> events = EnumSet.noneOf(EventName.class);
        do {
            Optional<EventName> event = in.keyword(EventName.WORDS);
            hasUnknown |= event.isEmpty();
            event.ifPresent(events::add);
            if (isOfSelected && event.filter(it -> !it.isOfMessages()).isPresent()) {
                throw in.error("message events");
            }
            if (isOfSelected
                    && event.equals(Optional.of(EventName.MESSAGE_NEW))
                    && in.isAfterSpace('(')) {
                newMessages.addAll(unsolicitedFetch.parseAttributes(in.space()));
            }
        } while (in.accept(' '));
        if (isList) {
            in.close();
        }
        check(events);
        return Collections.unmodifiableSet(events);
    }

    /** Message events require both MessageNew and MessageExpunge. RFC 5465 §5 */
    private void check(Set<EventName> events) {
        boolean hasNew = events.contains(EventName.MESSAGE_NEW);
        boolean hasBoth = hasNew && events.contains(EventName.MESSAGE_EXPUNGE);
        boolean needsBoth = events.stream().anyMatch(EventName::isOfMessages);
        if (needsBoth && !hasBoth && !hasUnknown) {
            throw in.error("both MessageNew and MessageExpunge");
        }
    }
}
