package io.culver.node.api;

import io.culver.accounts.store.AccountDirectory;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.HashMap;
import java.util.Map;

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
        present.entrySet()
                .removeIf(it ->
                        directory
                                .find(it.getValue())
                                .filter(entry -> entry.account().equals(it.getKey()))
                                .isEmpty());
        if (present.size() < known.size()) {
            directory.forEach(it -> {
                if (known.containsKey(it.account())) {
                    present.putIfAbsent(it.account(), it.login());
                }
            });
        }
        return present;
    }
}
