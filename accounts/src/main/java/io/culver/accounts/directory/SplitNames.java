package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names whose two spellings belong to two accounts, as earlier versions allowed. */
public final class SplitNames {
    private static final Logger log = LoggerFactory.getLogger(SplitNames.class);

    private SplitNames() {}

    /** Logs those of an account. Reads the directory only for internationalized domains. */
    public static void report(DirectoryEntry entry, AccountDirectory directory) {
        for (LoginName name : entry.names()) {
            name.spellings().stream()
                    .skip(1)
                    .flatMap(spelling -> directory.findQuickly(spelling).stream())
                    .filter(other -> !other.account().equals(entry.account()))
                    .forEach(other ->
                            log.atWarn()
                                    .addKeyValue("name", name)
                                    .addKeyValue("user", entry.login())
                                    .addKeyValue("other", other.login())
                                    .log(
                                            "Two accounts have one address in two spellings; rename one of them"));
        }
    }
}
