package io.culver.node.admin.domain;

import io.culver.accounts.hosting.DirectoryWatcher;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.NameList;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads from a domain to the accounts of other domains that have aliases in it. A row is written
 * before its alias and deleted afterwards, so the index may name too many.
 */
record ForeignAliases(Registry registry, HostedDomains domains) implements DirectoryWatcher {
    private static final Logger log = LoggerFactory.getLogger(ForeignAliases.class);

    /** The partitions of a domain. A stored format. */
    private static final int PARTS = 32;

    /** A row. */
    record Holder(DomainName domain, AccountId account, LoginName alias) {
        private String key() {
            return account + " " + alias;
        }

        private static Holder parse(DomainName domain, String key) {
            String[] words = key.split(" ", 2);
            return new Holder(
                    domain, new AccountId(UUID.fromString(words[0])), new LoginName(words[1]));
        }
    }

    @Override
    public Consumer<Boolean> changing(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        List<Holder> had = before.map(this::of).orElse(List.of());
        List<Holder> gets = after.map(this::of).orElse(List.of());
        List<Holder> added = gets.stream().filter(it -> !had.contains(it)).toList();
        List<Holder> lost = had.stream().filter(it -> !gets.contains(it)).toList();
        added.forEach(this::add);
        return isMade -> (isMade ? lost : added).forEach(this::tidy);
    }

    private void tidy(Holder holder) {
        try {
            if (!isLive(holder)) {
                remove(holder);
                if (isLive(holder)) { // the account has got it back meanwhile
                    add(holder);
                }
            }
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", holder.account)
                    .setCause(failure)
                    .log("Index of domains may keep a name that no account has; lists skip it");
        }
    }

    /** Whether the account has this alias now. */
    boolean isLive(Holder holder) {
        return domains.directory()
                .find(holder.alias)
                .filter(it -> of(it).contains(holder))
                .isPresent();
    }

    private List<Holder> of(DirectoryEntry entry) {
        Optional<DomainName> own = domains.domainOf(entry.login());
        List<Holder> all = new ArrayList<>();
        for (LoginName alias : entry.aliases()) {
            Optional<DomainName> domain = domains.domainOf(alias);
            if (domain.isPresent() && !domain.equals(own)) {
                all.add(new Holder(domain.get(), entry.account(), alias));
            }
        }
        return all;
    }

    /** Reads as the rows are needed. */
    Stream<Holder> in(DomainName domain) {
        return list(domain).after("").map(it -> Holder.parse(domain, it));
    }

    /** Reads the whole directory, and adds what earlier versions have written to it. */
    void fill(Runnable between) {
        domains.directory()
                .forEach(it -> {
                    between.run();
                    of(it).forEach(this::add);
                });
    }

    private void add(Holder holder) {
        list(holder.domain).add(holder.key());
    }

    void remove(Holder holder) {
        list(holder.domain).delete(holder.key());
    }

    private NameList list(DomainName domain) {
        return new NameList(registry, part -> AccountSections.ALIASES_IN.at(part, domain), PARTS);
    }
}
