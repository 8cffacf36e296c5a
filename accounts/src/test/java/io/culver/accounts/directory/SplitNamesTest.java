package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Two accounts that an earlier version gave the two spellings of one name. */
class SplitNamesTest {
    private static final LoginName UNICODE = new LoginName("ada@bücher.example");
    private static final LoginName ASCII = new LoginName("ada@xn--bcher-kva.example");

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final AccountId unicode = rig.accounts.add(UNICODE, Secret.of("first"));
    private final AccountId ascii = addTheSecond();

    private AccountId addTheSecond() {
        var name = new LoginName("second");
        AccountId account = rig.accounts.add(name, Secret.of("second"));
        DirectoryEntry entry = rig.accounts.names().entry(name);
        var _ = rig.plainStore.directory().replace(entry, entry.with(ASCII, Set.of()));
        return account;
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void areReportedUntilOneIsRenamed() {
        var logger = (Logger) LoggerFactory.getLogger(SplitNames.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        logger.addAppender(lines);
        try {
            AccountDirectory directory = rig.store.directory();
            directory.forEach(it -> SplitNames.report(it, directory));
            assertEquals(2, lines.list.size());

            rig.accounts.rename(ASCII, new LoginName("old"), false);
            directory.forEach(it -> SplitNames.report(it, directory));
            assertEquals(2, lines.list.size());
            assertEquals(unicode, rig.accounts.find(ASCII));
        } finally {
            logger.detachAppender(lines);
        }
    }

    @Test
    void aRepeatedDeletionSparesTheOtherAccount() {
        rig.accounts.deletion().deleteNow(ASCII);

        assertThrows(MailException.class, () -> rig.accounts.deletion().deleteNow(ASCII));
        assertEquals(unicode, rig.accounts.find(UNICODE));
    }

    @Test
    void eachKeepsItsRights() {
        var first = new AclIdentifier.User(UNICODE, Optional.of(unicode));
        var second = new AclIdentifier.User(ASCII, Optional.of(ascii));

        assertEquals(second, second.spelledAsIn(List.of(first)));
    }
}
