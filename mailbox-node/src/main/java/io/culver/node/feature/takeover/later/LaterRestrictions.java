package io.culver.node.feature.takeover.later;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.api.Repetition;
import io.culver.storage.catalogue.Section;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rows in a later record of an account that only narrow who logs in, and so need no
 * confirmation. Its fields are stored while an unpack replaces the account.
 */
public record LaterRestrictions(Optional<LoginDemands.Demands> demands, List<Link> links) {
    private static final List<Map.Entry<String, Section>> LINKS =
            List.of(
                    Map.entry("the link to the LDAP entry", AccountSections.LDAP_ENTRIES),
                    Map.entry("the link to the OpenID user", AccountSections.OIDC_SUBJECTS),
                    Map.entry("the removal from LDAP", AccountSections.LEFT));

    /**
     * A row about the account's user in another system.
     *
     * @param value in Base64
     */
    public record Link(String words, String section, String value) {
        private Registry.Row of(AccountId account) {
            return new Registry.Row(
                    section, account.toString(), Octets.wrap(Base64.getDecoder().decode(value)));
        }
    }

    /** Reads the registry of these demands. */
    public static LaterRestrictions of(AccountId account, LoginDemands later) {
        List<Link> links = new ArrayList<>();
        for (Map.Entry<String, Section> kind : LINKS) {
            String section = kind.getValue().of(account).text();
            later.registry()
                    .find(section, account.toString())
                    .map(it -> Base64.getEncoder().encodeToString(it.value().toArray()))
                    .ifPresent(it -> links.add(new Link(kind.getKey(), section, it)));
        }
        return new LaterRestrictions(later.findIfSound(account), links);
    }

    public List<Repetition> repeatIn(AccountId account, LoginDemands own) {
        List<Repetition> all = new ArrayList<>();
        demands.filter(it ->
                        own.findIfSound(account)
                                .filter(present -> present.equals(it.withFormerOf(present)))
                                .isEmpty())
                .ifPresent(it ->
                        all.add(taking("the demands on logins", () -> own.take(account, it))));
        for (Link link : links) {
            Registry.Row row = link.of(account);
            Optional<Registry.Row> stored = own.registry().find(row.section(), row.name());
            if (!stored.equals(Optional.of(row))) {
                all.add(taking(link.words(), () -> store(own.registry(), stored, row)));
            }
        }
        return all;
    }

    private static Repetition taking(String words, Runnable action) {
        return Repetition.revoking(words + ": as in the later record", action);
    }

    private static void store(Registry own, Optional<Registry.Row> stored, Registry.Row row) {
        if (!stored.map(it -> own.replace(it, row.value())).orElseGet(() -> own.add(row))) {
            throw Repetition.overtaken();
        }
    }
}
