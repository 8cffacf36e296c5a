package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.Store;
import io.culver.model.EmailId;
import io.culver.node.feature.transfer.PackAccount;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pack says whether it has all mail of its account. */
class IncompletePacksTest extends ExpiredMailFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageWithoutMetaOrOctetsIsCounted(boolean isByOperator) {
        add("sound", 10);
        Store rows = home.service.mail().store();
        rows.messages().delete(ada, add("bare", 10));
        EmailId hollow = add("hollow", 200_000);
        var meta = rows.messages().get(ada, List.of(hollow)).found().get(hollow);
        rows.blobs().delete(Objects.requireNonNull(meta).blob().id(), 2);
        var caller = isByOperator ? OPERATOR : home.administrator("root");

        Task task = home.finish(home.start(caller, new PackAccount(NAME)));

        assertTrue(task.isIncomplete());
        assertEquals(
                Optional.of(2L), task.resultAs(PackAccount.Packed.class).orElseThrow().damaged());
    }

    @Test
    void aMessageThatNoMailboxHasIsNotMissed() {
        EmailId gone = add("gone", 10);
        delete("gone");
        home.service.mail().store().messages().delete(ada, gone);

        Task task = home.finish(home.start(OPERATOR, new PackAccount(NAME)));

        assertTrue(task.file().isPresent());
        assertFalse(task.isIncomplete());
    }
}
