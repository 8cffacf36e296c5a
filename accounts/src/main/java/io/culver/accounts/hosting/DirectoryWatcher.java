package io.culver.accounts.hosting;

import io.culver.accounts.store.DirectoryEntry;
import java.util.Optional;
import java.util.function.Consumer;

/** Is notified of each change that this node makes to the directory. */
@FunctionalInterface
public interface DirectoryWatcher {
    /**
     * Is called first, and may refuse the change. An absent entry is an account that is added or
     * deleted.
     *
     * @return gets whether the change was made, unless that is unknown; must not fail
     */
    Consumer<Boolean> changing(Optional<DirectoryEntry> before, Optional<DirectoryEntry> after);
}
