package io.culver.imap.extension.notify;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.NotificationPolicy;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.protocol.UnsolicitedFetch;
import io.culver.imap.store.Account;
import io.culver.model.AccountNews;
import io.culver.model.AccountNews.Event;
import io.culver.model.FlagsOf;
import io.culver.model.MailboxDelta;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Sends the notifications that a client requested with NOTIFY SET. RFC 5465 §3.1 */
final class ActiveNotifications implements NotificationPolicy {

    private final RequestedEvents requested;
    private final UnsolicitedFetch unsolicitedFetch;
    private final List<OtherAccount> others;

    /** All changes up to this one have been announced to the client, if requested. */
    private ModSeq announced;

    /** The account's last change that this session knows of. */
    private ModSeq latest;

    /**
     * @param announced the last change that the client knows; later ones are announced
     * @param others accounts of other users that the events are about, too
     */
    ActiveNotifications(
            RequestedEvents requested,
            UnsolicitedFetch unsolicitedFetch,
            ModSeq announced,
            List<OtherAccount> others) {
        this.requested = requested;
        this.unsolicitedFetch = unsolicitedFetch;
        this.others = List.copyOf(others);
        this.announced = announced;
        this.latest = announced;
    }

    @Override
    public boolean notifiesBetweenCommands() {
        return true;
    }

    @Override
    public boolean includesMessages() {
        return requested.selected().events().contains(EventName.MESSAGE_NEW);
    }

    @Override
    public boolean includesFlags() {
        return requested.selected().events().contains(EventName.FLAG_CHANGE);
    }

    @Override
    public boolean expungesImmediately() {
        return !requested.selected().isDelayed();
    }

    @Override
    public ModSeq announced() {
        return announced;
    }

    @Override
    public boolean isBehind() {
        return latest.isAfter(announced) || others.stream().anyMatch(OtherAccount::isBehind);
    }

    @Override
    public void open(Runnable wake) {
        others.forEach(it -> it.open(wake));
    }

    @Override
    public void close() {
        others.forEach(OtherAccount::close);
    }

    /** Skips messages that this session added. RFC 5465 §5.2 */
    @Override
    public void sendNewMessages(
            MailboxDelta.Changed changed, State.Selected selected, Responder out) {
        if (changed.appeared().isEmpty() || requested.selected().newMessages().isEmpty()) {
            return;
        }
        Account account = selected.account();
        Set<ModSeq> own =
                news(account, changed.upTo()).stream()
                        .flatMap(news -> news.events().stream())
                        .filter(event -> account.isOwn(event.op()))
                        .map(Event::at)
                        .collect(Collectors.toSet());
        UidSet.Builder added = UidSet.builder();
        changed.flags().stream()
                .filter(it -> own.contains(it.modSeq()))
                .map(FlagsOf::uids)
                .forEach(added::addAll);
        UidSet others = changed.appeared().minus(added.build());
        if (!others.isEmpty()) {
            unsolicitedFetch.send(requested.selected().newMessages(), others, selected, out);
        }
    }

    @Override
    public void expect(ModSeq modSeq) {
        latest = modSeq.isAfter(latest) ? modSeq : latest;
    }

    @Override
    public void sendOtherMailboxes(State.LoggedIn state, Responder out) {
        if (latest.isAfter(announced)) {
            sendOwn(state, out);
        }
        others.stream().filter(OtherAccount::isBehind).forEach(it -> it.send(state, out));
    }

    private void sendOwn(State.LoggedIn state, Responder out) {
        Optional<AccountNews> news = news(state.account(), latest);
        if (news.isEmpty()) { // RFC 5465 §5.8
            state.session().setNotifications(NotificationPolicy.WITH_COMMANDS);
            out.send(
                    Status.ok(
                            Code.NOTIFICATIONOVERFLOW, "Too many changes; notifications are off"));
            return;
        }
        var summary = new ChangeSummary(news.get(), requested, state);
        summary.addOthers(news.get());
        summary.send(out);
        announced = news.get().upTo();
    }

    /** The changes since the last notification; empty if they are no longer available. */
    private Optional<AccountNews> news(Account account, ModSeq upTo) {
        return Optional.of(account.news(announced, upTo)).filter(news -> !news.isWhole());
    }
}
