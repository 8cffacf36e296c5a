package io.culver.node.feature.webhook.feed;

import io.culver.accounts.history.LoginHistory;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.PastAlarms;
import io.culver.node.feature.webhook.domain.EventKind;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The alarms in the login histories of accounts. Positions count alarms instead of entries. */
record AlarmEvents(LoginHistory history, AccountOwners owners, Clock clock) implements EventSource {
    @Override
    public ModSeq last(AccountId account) {
        return new ModSeq(alarms(account).last());
    }

    private PastAlarms alarms(AccountId account) {
        var _ = owners.lastChange(account); // the history of a deleted account stays for a while
        return history.alarms(account);
    }

    @Override
    public EventPage read(
            AccountId account,
            LogPosition from,
            Set<EventKind> kinds,
            int limit,
            Optional<Bookmark> near) {
        PastAlarms all = alarms(account);
        long known = from.known().value();
        List<LoginAlarm> next =
                all.kept().stream().filter(it -> it.number() > known).limit(limit).toList();
        List<AccountEvent> events = new ArrayList<>();
        long gone = next.isEmpty() ? all.last() : next.getFirst().number() - 1;
        if (gone > known) {
            events.add(
                    AccountEvent.lost(
                            gone, next.isEmpty() ? clock.instant() : next.getFirst().time(), true));
        }
        next.forEach(it ->
                events.add(
                        new AccountEvent(
                                EventKind.ALARM,
                                it.number(),
                                0,
                                it.time(),
                                new AccountEvent.Alarm(it))));
        long end = next.isEmpty() ? all.last() : next.getLast().number();
        return new EventPage(
                events, LogPosition.after(new ModSeq(end)), end == all.last(), Optional.empty());
    }
}
