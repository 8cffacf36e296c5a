package io.culver.node.frame.access;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.WrongUsage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fails with {@code ALREADY_EXISTS}. */
@Description(
        name = "administrator add",
        right = Right.SYSTEM,
        text = {
            "Adds an administrator, and prints their token for HTTP. It is shown only now.",
            "If an account has this name, its user gets the same rights in the console.",
            "If an administrator adds them, their rights hold only while and where that one's do."
        })
public record AddAdministrator(
        @Argument(label = "NAME", text = "The administrator's name.") LoginName name,
        @Argument(
                        option = "--domain",
                        label = "DOMAIN",
                        text =
                                "A domain in which the rights hold; can be repeated. Without any: all.")
                List<DomainName> domains,
        @Argument(
                        option = "--support",
                        text =
                                "Only for support: finds people, shows logins and history, restores mail, ends sessions.")
                boolean support,
        @Argument(
                        option = "--read-only",
                        text = "May change nothing, and sees no senders, subjects or filters.")
                boolean readOnly,
        @Argument(option = "--expires", label = "TIME", text = "When the token and the rights end.")
                Optional<Instant> expires,
        @Argument(
                        option = "--content",
                        text =
                                "With --read-only: may read what mail says, by events, filters and files.")
                boolean content,
        @Argument(
                        option = "--right",
                        label = "RIGHT",
                        text =
                                "Only these rights, and lookup: accounts, sessions, mail, content, system, links, holds. Can be repeated.")
                List<Right> rights,
        @Argument(
                        option = "--network",
                        label = "NETWORK",
                        text =
                                "The rights hold only from there, such as 192.0.2.0/24. Can be repeated.")
                List<Network> networks)
        implements Operation<AccessTopic, AddAdministrator.Added> {
    /**
     * The new administrator.
     *
     * @param hasAccount whether the user of the account with this name has the rights, too
     */
    public record Added(Secret token, boolean hasAccount) {}

    public AddAdministrator {
        if (content && support) {
            throw new WrongUsage("Support reads no mail: give either --support or --content");
        }
        if (!rights.isEmpty() && (support || content)) {
            throw new WrongUsage("Chosen rights replace --support and --content");
        }
        if (rights.contains(Right.SYSTEM) && !domains.isEmpty()) {
            throw new WrongUsage("The right system concerns all domains: give no --domain");
        }
        if (networks.size() > AccessLimits.NETWORKS) {
            throw new IllegalArgumentException("at most " + AccessLimits.NETWORKS + " networks");
        }
        rights = rights.stream().distinct().toList();
        domains = domains.stream().distinct().toList();
        if (domains.size() > AccessLimits.DOMAINS) {
            throw new IllegalArgumentException("at most " + AccessLimits.DOMAINS + " domains");
        }
    }

    /** An administrator who has the right content only if they may make changes. */
    public static AddAdministrator of(
            LoginName name,
            List<DomainName> domains,
            boolean support,
            boolean readOnly,
            Optional<Instant> expires) {
        return new AddAdministrator(
                name, domains, support, readOnly, expires, false, List.of(), List.of());
    }

    boolean isWithoutContent() {
        return readOnly && !support && !content;
    }

    @Override
    public Audit audit() {
        return Audit.of("add-administrator").withAccount(name);
    }

    @Override
    public Added run(Call<AccessTopic> on) {
        Optional<AccountId> account = on.directory().find(name).map(DirectoryEntry::account);
        Chain maker = on.topic().callers().chainOf(on.caller());
        return new Added(
                on.topic().administrators().add(this, account, maker), account.isPresent());
    }

    @Override
    public void print(Added added, Output out) {
        out.note(
                "administrator "
                        + name
                        + " added"
                        + (added.hasAccount()
                                ? "; the account of this name has the rights in the console"
                                : ""));
        out.line("%s", TextForms.format(added.token()));
    }
}
