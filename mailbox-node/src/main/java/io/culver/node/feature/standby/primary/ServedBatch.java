package io.culver.node.feature.standby.primary;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads many accounts with their new mail, for one response of a bounded size. */
final class ServedBatch {
    private static final Logger log = LoggerFactory.getLogger(ServedBatch.class);

    private final Primary primary;
    private final AtomicLong room;
    private final Map<AccountId, Primary.Fetched> found = new ConcurrentHashMap<>();

    private ServedBatch(Primary primary, int accounts) {
        this.primary = primary;
        room = new AtomicLong((long) accounts * SiteLimits.BROUGHT_OCTETS);
    }

    static Map<AccountId, Primary.Fetched> read(Primary primary, List<Primary.Wanted> wanted) {
        if (wanted.size() > SiteLimits.BATCH) {
            throw new MailException(MailError.INVALID, "The request has too many accounts");
        }
        var batch = new ServedBatch(primary, wanted.size());
        Parallel.forEach(SiteLimits.AT_ONCE, wanted, batch::add);
        return batch.found;
    }

    private void add(Primary.Wanted wanted) {
        AccountId id = wanted.account();
        try {
            Primary.Account account = primary.account(id, wanted.known(), wanted.withRecord());
            if (takeRoom(octetsOf(account))) {
                found.put(id, new Primary.Fetched(account, contents(id, account.entries())));
            }
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", id)
                    .setCause(failure)
                    .log("Account not read; the standby requests it by itself");
        }
    }

    private static long octetsOf(Primary.Account account) {
        Stream<Octets> uidls =
                account.record().stream()
                        .flatMap(it -> it.uidls().stream())
                        .map(UidlPages.Page::value);
        return Stream.concat(account.entries().stream(), uidls).mapToLong(Octets::size).sum();
    }

    private List<AccountPart.Content> contents(AccountId account, List<Octets> entries) {
        List<NewMessage> messages =
                entries.stream()
                        .flatMap(it -> EntryCodec.decode(it).entry().change().contents().stream())
                        .toList();
        long octets = messages.stream().mapToLong(it -> it.size().octets()).sum();
        List<AccountPart.Content> contents = new ArrayList<>();
        if (messages.size() <= SiteLimits.BATCH
                && octets <= SiteLimits.BROUGHT_CONTENTS
                && takeRoom(octets)) {
            primary.contents(
                    account,
                    messages.stream().map(NewMessage::email).distinct().toList(),
                    contents::add);
        }
        return contents;
    }

    private boolean takeRoom(long octets) {
        return room.getAndUpdate(left -> left >= octets ? left - octets : left) >= octets;
    }
}
