package io.culver.accounts.hosting;

import io.culver.accounts.codec.LedgerCodec;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.hosting.ledger.Membership;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rows of domains in the registry, except those of the index. */
final class DomainRows {
    /**
     * Has the name of each domain. Ledgers have sections of their own, so that they do not compete.
     */
    private static final String NAMES = AccountSections.DOMAINS.at().text();

    private static final String LEDGER = "ledger";

    /** An account is in two domains while it is renamed. Further rows are left over. */
    private static final int MEMBERSHIPS = 8;

    private final Registry registry;

    DomainRows(Registry registry) {
        this.registry = registry;
    }

    /** A ledger as it was read. */
    record Stored(Registry.Row row, Ledger ledger) {}

    Optional<Stored> find(DomainName domain) {
        return registry.find(section(domain), LEDGER)
                .map(it -> new Stored(it, LedgerCodec.ledger(it.value())));
    }

    /** Does nothing if the domain has a ledger. */
    void add(DomainName domain, Ledger ledger) {
        registry.add(new Registry.Row(section(domain), LEDGER, LedgerCodec.encode(ledger)));
    }

    /** Returns false if the ledger has changed. */
    boolean replace(Stored stored, Ledger next) {
        return registry.replace(stored.row, LedgerCodec.encode(next));
    }

    /** Returns false if the ledger has changed. */
    boolean delete(Stored stored) {
        return registry.delete(stored.row);
    }

    private static String section(DomainName domain) {
        return AccountSections.LEDGER.at(domain).text();
    }

    void addName(DomainName domain) {
        registry.add(name(domain));
    }

    void deleteName(DomainName domain) {
        registry.delete(name(domain));
    }

    private static Registry.Row name(DomainName domain) {
        return new Registry.Row(NAMES, domain.value(), Octets.wrap(new byte[] {1}));
    }

    /** In alphabetical order. Includes domains that an interrupted call was adding or removing. */
    List<DomainName> names(String after, int limit) {
        return registry.list(NAMES, after, limit).stream()
                .map(it -> new DomainName(it.name()))
                .toList();
    }

    Optional<Membership> membership(AccountId account, DomainName domain) {
        return registry.find(section(account), domain.value())
                .map(it -> LedgerCodec.membership(it.value()));
    }

    /** By one read. */
    Map<DomainName, Membership> memberships(AccountId account) {
        return registry.list(section(account), "", MEMBERSHIPS).stream()
                .collect(
                        Collectors.toMap(
                                it -> new DomainName(it.name()),
                                it -> LedgerCodec.membership(it.value())));
    }

    /** Writes or deletes a membership, unless a later count has written it. */
    void setMembership(
            AccountId account, DomainName domain, long count, Optional<Membership> next) {
        Optional<Registry.Row> wanted =
                next.map(it ->
                        new Registry.Row(section(account), domain.value(), LedgerCodec.encode(it)));
        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            Optional<Registry.Row> row = registry.find(section(account), domain.value());
            boolean isLater =
                    row.filter(it -> LedgerCodec.membership(it.value()).count() > count)
                            .isPresent();
            if (isLater || row.equals(wanted) || Registry.swap(registry, row, wanted)) {
                return;
            }
        }
        throw AccountLimit.DOMAIN_BUSY.refusal();
    }

    private static String section(AccountId account) {
        return AccountSections.MEMBER.of(account).text();
    }
}
