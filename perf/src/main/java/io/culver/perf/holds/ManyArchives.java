package io.culver.perf.holds;

import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.RootCodec;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.hold.AddHold;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An account under hold has thousands of archives, and a standby copies and follows it. */
record ManyArchives(CulverBuild build, Path directory, int archives) {
    private static final LoginName ADA = new LoginName("ada");

    /** Enough for several checkpoints. */
    private static final int CHANGES = 3_000;

    String measure() throws IOException, InterruptedException {
        try (SiteProcess primary = site();
                SiteProcess standby = site()) {
            primary.addAccounts(List.of(ADA.value()));
            primary.run(AddHold.of("order-17", ADA));
            addArchives(primary);
            primary.start();

            long begun = System.nanoTime();
            standby.follow(primary);
            standby.awaitComplete();
            double seconds = (System.nanoTime() - begun) / 1e9;
            try (ImapClient client = primary.logIn(ADA.value())) {
                for (int i = 0; i < CHANGES; i++) {
                    client.command((i % 2 == 0 ? "CREATE" : "DELETE") + " brief").orThrow();
                }
            }
            standby.awaitComplete();

            Kept there = kept(primary);
            Kept here = kept(standby);
            if (there.first != 1
                    || here.first > 2
                    || there.archives < archives
                    || here.archives < archives
                    || !here.last.equals(there.last)) {
                throw new IllegalStateException("primary: " + there + ", standby: " + here);
            }
            return String.format(
                    Locale.ROOT,
                    "%,d at the primary and %,d at the standby, none dropped; copied in %.0f s, and followed for %,d more changes",
                    there.archives,
                    here.archives,
                    seconds,
                    CHANGES);
        }
    }

    private SiteProcess site() throws IOException, InterruptedException {
        return new SiteProcess(build, directory, new StoreSetting.Embedded(), Map.of());
    }

    /**
     * Each life leaves an archive that is never merged. By changes alone, so many would take a
     * gigabyte.
     */
    private void addArchives(SiteProcess site) {
        try (Store store = stopAndOpen(site)) {
            AccountOwners owners = owners(store);
            AccountId ada = ada(store);
            owners.retention().setPeriod(ada, Optional.of(Duration.ZERO));
            for (int i = 0; i < archives; i++) {
                var _ = owners.wholeState(ada).beginLife(Optional.empty(), _ -> {}).orElseThrow();
            }
        }
    }

    /**
     * The archives, the number of their first entry, and where a replay of all ends. A standby
     * begins after the first entry.
     */
    private record Kept(int archives, long first, ModSeq last) {}

    private static Kept kept(SiteProcess site) {
        try (Store store = stopAndOpen(site)) {
            AccountId ada = ada(store);
            ObjectId root =
                    store.accountLog().head(ada).flatMap(Head::checkpoint).orElseThrow().root();
            List<RetainedPast.Archive> all =
                    RootCodec.decode(store.snapshots().get(ada, root), root).retained().archives();
            return new Kept(
                    all.size(),
                    all.getFirst().first().value(),
                    owners(store).owner(ada).replayAll((_, _, _) -> true).seq());
        }
    }

    private static Store stopAndOpen(SiteProcess site) {
        site.kill();
        return EmbeddedStore.open(EmbeddedConfig.in(site.data().resolve("store")));
    }

    private static AccountOwners owners(Store store) {
        return Renewals.owners(
                store, Thread::startVirtualThread, Clock.systemUTC(), new SecureRandom());
    }

    private static AccountId ada(Store store) {
        return store.accounts().directory().find(ADA).orElseThrow().account();
    }
}
