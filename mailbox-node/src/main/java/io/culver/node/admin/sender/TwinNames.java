package io.culver.node.admin.sender;

import io.culver.accounts.directory.FoldedNames;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.LoginName;
import java.util.ArrayList;
import java.util.List;

/** Finds names that Postfix takes for another account's. Two such users can send as each other. */
public record TwinNames(AccountDirectory directory) {
    public List<LoginName> of(DirectoryEntry entry) {
        return FoldedNames.withTwins(entry, directory);
    }

    public List<LoginName> in(DirectorySlice slice) {
        List<LoginName> names = new ArrayList<>();
        directory.forEach(slice, slice, entry -> names.addAll(of(entry)));
        return names;
    }
}
