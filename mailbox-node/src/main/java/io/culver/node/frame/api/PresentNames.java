package io.culver.node.frame.api;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.AccountDirectory;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.PastNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Follows accounts through their renamings. */
public final class PresentNames {
    private PresentNames() {}

    /**
     * A present name of each account that still exists. Reads the whole directory, but only if an
     * account has lost the name.
     *
     * @param known a name that each once had
     */
    public static Map<AccountId, LoginName> of(
            Map<AccountId, LoginName> known, AccountDirectory directory) {
        Map<AccountId, LoginName> present = new HashMap<>(known);
        present.entrySet().removeIf(it -> !has(it.getKey(), it.getValue(), directory));
        if (present.size() < known.size()) {
            directory.forEach(it -> {
                if (known.containsKey(it.account())) {
                    present.putIfAbsent(it.account(), it.login());
                }
            });
        }
        return present;
    }

    /**
     * The same, but without a scan if renames and deletions are recorded. Versions before 0.6 did
     * not record each rename.
     */
    public static Map<AccountId, LoginName> of(
            Map<AccountId, LoginName> known, AccountDirectory directory, LoginsByAccountId names) {
        Map<AccountId, LoginName> likely = new HashMap<>(known);
        known.forEach((account, name) -> {
            if (!has(account, name, directory)) {
                Optional<PastNames> recorded = names.find(account);
                if (recorded.isPresent()) {
                    likely.put(account, recorded.get().current());
                } else if (directory.findDeletion(account).isPresent()) {
                    likely.remove(account);
                }
            }
        });
        return of(likely, directory);
    }

    private static boolean has(AccountId account, LoginName name, AccountDirectory directory) {
        return directory.find(name).filter(it -> it.account().equals(account)).isPresent();
    }
}
