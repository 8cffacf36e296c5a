package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.standalone.Commands;
import io.culver.transfer.migration.SourceFiles;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ImportWithoutKeyTest extends KeepUidsFixture {
    @Override
    Map<String, Object> credentialKey() {
        return Map.of();
    }

    @Test
    void keepsNoUidsAndSoNoPassword() throws IOException {
        assertHas("set culver.mailbox.credential-keys", follow(1));
        assertHas("set culver.mailbox.credential-keys", follow(1, "--background"));

        assertEquals(Map.of(), SourceFiles.in(data).accounts());
        assertFalse(culver(0, "task", "list").contains("import"));
        Commands.logIn(server, HERE).close();
    }
}
