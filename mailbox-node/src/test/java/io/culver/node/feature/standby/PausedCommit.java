package io.culver.node.feature.standby;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.node.feature.standby.link.SiteRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A commit of another node that stands still before its position or before its append, for as long
 * as the simulation wants.
 */
final class PausedCommit {
    final SimulatedSite site;
    final AccountId account;
    final MailboxName name;
    private final CompletableFuture<Boolean> arrived = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> isAcknowledged = new CompletableFuture<>();

    PausedCommit(
            SimulatedSite site,
            AccountId account,
            MailboxName name,
            String before,
            WeakerRule rule) {
        this.site = site;
        this.account = account;
        this.name = name;
        Optional<Registry.Row> role = site.raw.accounts().registry().find("site", "role");
        var hasAppended = new AtomicBoolean();
        AccountOwners owners =
                site.otherNode((method, arguments, call) -> {
                    if (method.equals(before) && arrived.complete(true)) {
                        resumed.join();
                    }
                    if (method.equals("AccountLog.append")) {
                        hasAppended.set(true);
                        if (rule == WeakerRule.FENCE_BY_STATUS
                                && Set.of(SiteRole.DEMOTED, SiteRole.HANDED_OVER)
                                        .contains(site.here.site().known().role())) {
                            throw new MailException(MailError.UNAVAILABLE, "held");
                        }
                    }
                    return rule == WeakerRule.ROLE_BEFORE_POSITION
                                    && !hasAppended.get()
                                    && arguments.equals(List.of("site", "role"))
                            ? Optional.of(role)
                            : call.get();
                });
        Thread.startVirtualThread(() -> {
            try {
                owners.owner(account)
                        .execute(new OpId(UUID.randomUUID()), new Request.Subscribe(name));
                isAcknowledged.complete(true);
            } catch (MailException _) {
                isAcknowledged.complete(false);
            } finally {
                isAcknowledged.completeExceptionally(new AssertionError("the commit has failed"));
                arrived.complete(false);
            }
        });
        arrived.join();
    }

    /** Returns whether it was acknowledged. */
    boolean finish() {
        resumed.complete(true);
        return isAcknowledged.join();
    }
}
