package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Folders whose special use belongs to a mailbox with another name here. */
class SpecialUseTargetsTest {
    private static final Map<SpecialUse, MailboxName> EXISTING =
            Map.of(
                    SpecialUse.SENT, new MailboxName("Sent"),
                    SpecialUse.TRASH, new MailboxName("Trash"));

    @Test
    void mapsAFolderAndAllBelowItToTheMailboxWithItsUse() {
        assertEquals(
                List.of("", "Sent", "Sent/2019", "Gesendetes", "Entwürfe"),
                targets(
                        folder("", Optional.empty()),
                        folder("Gesendet", Optional.of(SpecialUse.SENT)),
                        folder("Gesendet/2019", Optional.empty()),
                        folder("Gesendetes", Optional.empty()),
                        folder("Entwürfe", Optional.of(SpecialUse.DRAFTS))));
    }

    @Test
    void doesNotMapToANameThatAnotherFolderHas() {
        assertEquals(
                List.of("Bin", "Trash/old", "Sent"),
                targets(
                        folder("Bin", Optional.of(SpecialUse.TRASH)),
                        folder("Trash/old", Optional.empty()),
                        folder("Sent", Optional.of(SpecialUse.SENT))));
    }

    private static List<String> targets(RemoteFolder... folders) {
        return new SpecialUseTargets(EXISTING, new CollectingListener(new ArrayList<>()))
                .map(List.of(folders)).stream().map(RemoteFolder::mailbox).toList();
    }

    private static RemoteFolder folder(String name, Optional<SpecialUse> use) {
        return new RemoteFolder(name, name, use, true);
    }
}
