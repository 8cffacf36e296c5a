package io.culver.accounts.directory;

import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.List;

/**
 * The names that accounts have given up, so that a legal hold does not take a name's next holder
 * for the one who is meant. Only a digest is kept, which leads to no account.
 */
record FormerNames(SharingRecords records) {
    private static final SharingRecords.Owner MARK =
            new SharingRecords.Owner(SharingRecords.NOBODY, new LoginName("former"));

    private static AccountId id(LoginName name) {
        return SharingRecords.derived("former", name.value());
    }

    /** To be called before the name is free. */
    void add(LoginName name) {
        records.put(id(name), MARK);
    }

    boolean containsAny(List<LoginName> names) {
        return !records.owners(names.stream().map(FormerNames::id).toList(), 1).isEmpty();
    }
}
