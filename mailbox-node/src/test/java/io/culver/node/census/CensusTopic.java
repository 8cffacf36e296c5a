package io.culver.node.census;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the disabled accounts in this node's share. */
public record CensusTopic(AccountDirectory directory, AtomicLong disabled) implements Topic {
    public static final Commands<CensusTopic> COMMANDS =
            new Commands<>(List.of(ShowCensus.class), Map.of());

    public static CensusTopic of(MailboxService core) {
        var disabled = new AtomicLong();
        core.node().meters().gauge("census_disabled_accounts", disabled);
        return new CensusTopic(core.accounts().store().directory(), disabled);
    }

    @Override
    public List<Round> rounds() {
        return List.of(Round.every(Duration.ofHours(1), "census", this::count));
    }

    private void count(Pass pass) {
        var found = new AtomicLong();
        pass.forEachOwn(
                DirectorySlice.ALL,
                slice ->
                        directory.forEach(
                                slice, slice, it -> found.addAndGet(it.isDisabled() ? 1 : 0)));
        disabled.set(found.get());
    }
}
