package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.standalone.Commands;
import io.culver.transfer.migration.FollowSource;
import io.culver.transfer.migration.SourceFiles;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SealedSourceTest extends KeepUidsFixture {
    @Test
    void keepsTheOldServersPasswordEncryptedAndStillOpens() throws IOException {
        follow(0);
        SourceFiles files = SourceFiles.in(data);
        FollowSource.Recorded kept =
                files.find(files.accounts().keySet().iterator().next()).orElseThrow();
        assertFalse(kept.source().record(kept.account()).contains(Commands.PASSWORD));
        follow(0);
        var _ = open(0);
    }
}
