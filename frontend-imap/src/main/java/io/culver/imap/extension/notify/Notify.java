package io.culver.imap.extension.notify;

import static io.culver.imap.protocol.Signature.Trait.REFRESHES;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.CommandFailedException;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.NotificationPolicy;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.store.Account;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.AccountNews;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import io.opentelemetry.context.Context;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** NOTIFY: selects the events that the server announces from now on. RFC 5465 §3.1 */
final class Notify implements Command.Authenticated<Notify.Request> {

    private final Grammar grammar;

    /**
     * @param grammar defines the FETCH items that may be requested for new messages
     */
    Notify(Grammar grammar) {
        this.grammar = grammar;
    }

    /**
     * @param events empty for NONE
     * @param sendsStatus whether to send the present STATUS of the mailboxes first
     */
    record Request(Optional<RequestedEvents> events, boolean sendsStatus) {}

    /** NOTIFY sends changes as NOOP does. */
    @Override
    public Signature signature() {
        return Signature.of("NOTIFY", REFRESHES);
    }

    /** {@code notify = "NOTIFY" SP ("SET" [SP "STATUS"] SP event-groups / "NONE")} RFC 5465 §8 */
    @Override
    public Request parse(ArgumentReader in) {
        if (in.space().acceptKeyword("NONE")) {
            return new Request(Optional.empty(), false);
        }
        if (!in.acceptKeyword("SET")) {
            throw in.error("SET or NONE");
        }
        boolean sendsStatus = in.space().acceptKeyword("STATUS");
        if (sendsStatus) {
            in.space();
        }
        var events = new EventGroupsParser(grammar.unsolicitedFetch(), in).read();
        return new Request(Optional.of(events), sendsStatus);
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        if (request.events().isEmpty()) {
            state.session().setNotifications(NotificationPolicy.WITH_COMMANDS);
            return Reply.ok("NOTIFY completed");
        }
        AccountNews now = state.account().news(ModSeq.ZERO, ModSeq.ZERO);
        RequestedEvents events = request.events().get();
        if (request.sendsStatus()) {
            sendAll(now, events, state, out);
        }
        List<OtherAccount> others = new ArrayList<>();
        RequestedEvents ofOthers = events.ofOthers(subscribedOfOthers(now));
        List<Account> owners = ofOthers.groups().isEmpty() ? List.of() : state.account().others();
        Consumer<Shared> watch =
                it -> {
                    if (others.size() == FrontendLimits.NOTIFY_ACCOUNTS) {
                        throw new CommandFailedException(
                                Reply.no(Code.NOTIFICATIONOVERFLOW, "Too many accounts of others")
                                        .status());
                    }
                    if (request.sendsStatus()) {
                        sendAll(it.news(), ofOthers, state, out);
                    }
                    others.add(new OtherAccount(it.account(), ofOthers, it.news().upTo()));
                };
        owners.stream()
                .gather(
                        Parallel.mapping(
                                FrontendLimits.ACCOUNTS_AT_ONCE,
                                Context.current().wrapFunction(Notify::sharedBy)))
                .flatMap(Optional::stream)
                .filter(it -> concern(ofOthers, it.news()))
                .forEach(watch);
        state.session()
                .setNotifications(
                        new ActiveNotifications(
                                events, grammar.unsolicitedFetch(), now.upTo(), others));
        return Reply.ok("NOTIFY completed");
    }

    private static void sendAll(
            AccountNews now, RequestedEvents events, State.LoggedIn state, Responder out) {
        var summary = new ChangeSummary(now, events, state);
        summary.addAll();
        summary.send(out);
    }

    private static Set<MailboxName> subscribedOfOthers(AccountNews own) {
        return own.names().stream()
                .map(AccountNews.Name::listed)
                .filter(ListedMailbox::isSubscribed)
                .map(ListedMailbox::name)
                .filter(RequestedEvents::isOfOthers)
                .collect(Collectors.toSet());
    }

    private record Shared(Account account, AccountNews news) {}

    /** Empty if nothing is shared any more. */
    private static Optional<Shared> sharedBy(Account account) {
        try {
            return Optional.of(new Shared(account, account.news(ModSeq.ZERO, ModSeq.ZERO)));
        } catch (MailException refusal) {
            if (refusal.error() == MailError.UNAVAILABLE) {
                throw refusal;
            }
            return Optional.empty();
        }
    }

    private static boolean concern(RequestedEvents events, AccountNews shared) {
        return shared.names().stream()
                .anyMatch(name ->
                        Arrays.stream(EventName.values())
                                .anyMatch(event -> events.include(event, name.listed())));
    }
}
