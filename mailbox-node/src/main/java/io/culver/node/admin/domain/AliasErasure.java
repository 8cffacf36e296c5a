package io.culver.node.admin.domain;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.round.Round;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.ListIndex;
import io.culver.proto.log.AuditLine;

/**
 * Takes an erased domain's addresses from the accounts of other domains, which would get its next
 * holder's mail.
 */
public final class AliasErasure {
    private final ForeignAliases aliases;
    private final ListIndex index;
    private final Accounts accounts;

    AliasErasure(HostedDomains domains, Accounts accounts, Registry registry) {
        this.accounts = accounts;
        aliases = new ForeignAliases(registry, domains);
        index = new ListIndex("alias-index", registry, aliases::fill);
        domains.watch(aliases);
    }

    Round round() {
        return index.round();
    }

    /** Returns how many aliases it has removed. Can be repeated. */
    int run(DomainName domain) {
        if (!index.isComplete()) {
            aliases.fill(() -> {});
        }
        int count = 0;
        for (var holders = aliases.in(domain).iterator(); holders.hasNext(); ) {
            ForeignAliases.Holder holder = holders.next();
            if (aliases.isLive(holder)) {
                remove(holder.alias());
                count++;
            }
            aliases.remove(holder);
        }
        return count;
    }

    /** The audit log has each pair, so that a mistake can be taken back. */
    private void remove(LoginName alias) {
        LoginName login = accounts.names().entry(alias).login();
        accounts.removeAlias(login, alias);
        new AuditLine(null)
                .event("iam", "remove-alias", true)
                .with("user.target.name", login.value())
                .with("user.changes.name", alias.value())
                .log("Alias removed with its domain");
    }
}
