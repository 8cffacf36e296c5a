package io.culver.node.feature.takeover.later;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.node.frame.access.AccessSections;
import io.culver.node.frame.api.Repetition;
import io.culver.storage.catalogue.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rows in a later record of an account that only narrow who logs in, and so need no
 * confirmation.
 */
public record LaterRestrictions(List<Map.Entry<String, Registry.Row>> rows) {
    private static final List<Map.Entry<String, Section>> KINDS =
            List.of(
                    Map.entry("the demands on logins", AccessSections.DEMANDS),
                    Map.entry("the link to the LDAP entry", AccountSections.LDAP_ENTRIES),
                    Map.entry("the link to the OpenID user", AccountSections.OIDC_SUBJECTS),
                    Map.entry("the removal from LDAP", AccountSections.LEFT));

    public static LaterRestrictions of(AccountId account, Registry later) {
        List<Map.Entry<String, Registry.Row>> rows = new ArrayList<>();
        for (Map.Entry<String, Section> kind : KINDS) {
            later.find(kind.getValue().of(account).text(), account.toString())
                    .ifPresent(it -> rows.add(Map.entry(kind.getKey(), it)));
        }
        return new LaterRestrictions(rows);
    }

    public List<Repetition> repeatIn(Registry own) {
        List<Repetition> all = new ArrayList<>();
        for (Map.Entry<String, Registry.Row> it : rows) {
            Registry.Row row = it.getValue();
            Optional<Registry.Row> stored = own.find(row.section(), row.name());
            if (!stored.equals(Optional.of(row))) {
                all.add(
                        Repetition.revoking(
                                it.getKey() + ": as in the later record",
                                () -> store(own, stored, row)));
            }
        }
        return all;
    }

    private static void store(Registry own, Optional<Registry.Row> stored, Registry.Row row) {
        if (!stored.map(it -> own.replace(it, row.value())).orElseGet(() -> own.add(row))) {
            throw Repetition.overtaken();
        }
    }
}
