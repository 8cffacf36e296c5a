package io.culver.node.admin.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.admin.account.TestNode;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deletion reports no success while a share is left. */
class DeleteGroupTest {
    @Test
    void failsUntilAnAccountThatSharesAcceptsChanges(@TempDir Path data) throws IOException {
        Store store = MemoryStore.open();
        try (var node = new TestNode(data, store, new ManualClock())) {
            AccountId ada = node.accounts().find(node.add("ada"));
            var group = new GroupName("board");
            AccountOwner owner = node.core().mail().owners().owner(ada);
            var share =
                    new ShareMailbox(
                            new LoginName("ada"),
                            MailboxName.INBOX,
                            new Grantee("$board"),
                            new RightLetters("lr"),
                            Optional.empty());
            node.node.dispatcher().run(share, Caller.OPERATOR);
            Runnable delete =
                    () -> node.node.dispatcher().run(new DeleteGroup(group), Caller.OPERATOR);

            store.accountLog().setStatus(ada, Head.Status.OPEN, Head.Status.MOVING);
            assertEquals(MailError.CANNOT, assertThrows(MailException.class, delete::run).error());

            store.accountLog().setStatus(ada, Head.Status.MOVING, Head.Status.OPEN);
            delete.run();
            assertEquals(0, owner.current().aclEntries());
        }
    }
}
