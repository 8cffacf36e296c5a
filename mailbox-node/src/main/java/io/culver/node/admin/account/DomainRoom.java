package io.culver.node.admin.account;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.hosting.ledger.Share;
import io.culver.model.DomainName;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The room that domains would have left after some new accounts. Stores nothing. Thread-safe. */
final class DomainRoom {
    private final HostedDomains domains;
    private final Map<DomainName, Optional<Ledger>> ledgers = new ConcurrentHashMap<>();

    DomainRoom(HostedDomains domains) {
        this.domains = domains;
    }

    /** Counts an account, or returns why its domain has no room for it. */
    Optional<MailException> take(NewAccount account) {
        Optional<DomainName> domain = domains.domainOf(account.login());
        if (domain.isEmpty()) {
            return Optional.empty();
        }
        if (!ledgers.containsKey(domain.get())) {
            if (ledgers.size() > AccountFileLimits.REMEMBERED) {
                ledgers.clear(); // more than a preview has: the store has counted these lines
            }
            ledgers.putIfAbsent(domain.get(), domains.find(domain.get()));
        }
        return take(domain.get(), Share.of(account.quota()));
    }

    private synchronized Optional<MailException> take(DomainName domain, Share share) {
        Optional<Ledger> ledger = ledgers.getOrDefault(domain, Optional.empty());
        Optional<MailException> refusal = ledger.flatMap(it -> it.refusalOfAnother(share));
        if (refusal.isEmpty()) {
            ledgers.put(domain, ledger.map(it -> it.withAnother(share)));
        }
        return refusal;
    }
}
