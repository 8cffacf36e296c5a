package io.culver.node.feature.webhook;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.access.RenewToken;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.TextForms;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A receiver is called only while its owner has the right to its events. */
class ReceiverOwnersTest {
    private static final LoginName OWNER = new LoginName("temp");
    private static final ReceiverName PANEL = new ReceiverName("panel");
    private static final Optional<DomainName> DOMAIN = EventNode.domain("a.example");

    private final ManualClock clock = new ManualClock();
    private final EventNode node = new EventNode(MemoryStore.open(), clock);
    private final AccountId ada = node.add("ada@a.example");
    private final WebhookServer server = new WebhookServer((_, _) -> 204);

    @BeforeEach
    void addReceiver() throws IOException {
        var address = new ReceiverAddress(server.start().address().toString());
        node.dispatcher.run(
                new AddReceiver(
                        PANEL,
                        DOMAIN,
                        List.of(EventKind.ARRIVED, EventKind.ACCOUNT),
                        Optional.of(address)),
                addOwner());
        assertTrue(isCalled());
    }

    @AfterEach
    void stop() {
        node.close();
        server.close();
    }

    private Caller addOwner() {
        var add =
                AddAdministrator.of(
                        OWNER,
                        DOMAIN.stream().toList(),
                        false,
                        false,
                        Optional.of(clock.instant().plusSeconds(1)));
        return node.access.callers().byToken(TextForms.format(node.run(add).token()));
    }

    private boolean isCalled() {
        return node.run(new TryReceiver(PANEL, DOMAIN)).accepted();
    }

    private void assertWithheld() {
        eventually(() -> node.show("panel", "a.example").lastError().isPresent());
        assertEquals(1, server.calls());
    }

    @Test
    void eventsWaitFromTheExpiryUntilTheRightsAreProlonged() {
        clock.advance(Duration.ofSeconds(1));
        node.deliver(ada, "After the end");
        assertWithheld();

        node.run(new RenewToken(OWNER, Optional.empty()));
        clock.advance(Duration.ofSeconds(2));
        eventually(() -> server.calls() == 2);
    }

    @Test
    void aNewHolderOfTheOwnersNameRevivesNothingButANewSecretDoes() {
        node.run(new RemoveAdministrator(OWNER, false));
        var _ = addOwner();
        var _ = node.add("bob@a.example");
        assertWithheld();

        node.run(new RenewReceiverSecret(PANEL, DOMAIN));
        assertTrue(isCalled());
    }

    @Test
    void aReceiverThatIsTakenOverContinues() {
        node.run(new RemoveAdministrator(OWNER, false, true));
        node.deliver(ada, "For the heir");
        eventually(() -> server.calls() == 2);
    }
}
