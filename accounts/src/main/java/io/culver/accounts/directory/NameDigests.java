package io.culver.accounts.directory;

import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.List;

/** A set of names of which only digests are kept, which lead to no account. */
record NameDigests(SharingRecords records, String kind) {
    /** See {@link DeletedNames}. */
    static NameDigests deleted(SharingRecords records) {
        return new NameDigests(records, "deleted");
    }

    /**
     * The names that accounts have given up, so that a legal hold does not take a name's next
     * holder for the one who is meant.
     */
    static NameDigests former(SharingRecords records) {
        return new NameDigests(records, "former");
    }

    private AccountId id(LoginName name) {
        return SharingRecords.derived(kind, name.value());
    }

    /** To be called before the name is free. */
    void add(LoginName name) {
        records.put(id(name), new SharingRecords.Owner(SharingRecords.NOBODY, new LoginName(kind)));
    }

    boolean containsAny(List<LoginName> names) {
        return !records.owners(names.stream().map(this::id).toList(), 1).isEmpty();
    }
}
