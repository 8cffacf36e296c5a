package io.culver.mailbox;

import io.culver.accounts.AccountService;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.event.EventEnvironment;
import io.culver.mailbox.expiry.MailExpiry;
import io.culver.mailbox.ingest.FileChunks;
import io.culver.mailbox.objects.ObjectStorage;
import io.culver.mailbox.objects.access.ObjectEnvironment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.spam.SpamLearning;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.work.Workload;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What all parts of a mailbox node are built from.
 *
 * @param store also reads what is in the bucket
 * @param objects absent without a bucket
 * @param damages reports damaged messages
 */
record NodeEnvironment(
        MailboxServiceConfig config,
        Store store,
        Optional<ObjectStorage> objects,
        DamagedContents damages,
        Peers peers,
        StoreCopy copy,
        NodeThreads threads,
        Clock clock,
        RandomGenerator random,
        MeterRegistry meters) {
    /** Fails if the store needs a bucket, and none is configured. */
    static NodeEnvironment of(
            MailboxServiceConfig config,
            Store store,
            Peers peers,
            NodeThreads threads,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        Optional<ObjectStorage> objects =
                config.objects()
                        .map(it ->
                                new ObjectStorage(
                                        ObjectEnvironment.of(
                                                it,
                                                store,
                                                clock,
                                                random,
                                                threads::pause,
                                                threads.calls(),
                                                meters)));
        if (objects.isEmpty()) {
            ObjectStorage.requireNoneNeeded(store, random);
        }
        return new NodeEnvironment(
                config,
                objects.map(ObjectStorage::store).orElse(store),
                objects,
                new DamagedContents(meters),
                peers,
                StoreCopy.of(store, clock),
                threads,
                clock,
                random,
                meters);
    }

    StoredSecrets secrets() {
        return new StoredSecrets(config.accounts().credentialKeys(), peers);
    }

    ContentDeleter deleter() {
        ContentDeleter rows = new DeleteContents(store.messages(), store.blobs());
        return objects.map(it -> it.deleting(rows)).orElse(rows);
    }

    /** Absent without a spam filter. */
    Optional<SpamLearning> spamLearning() {
        var contents = new ReadContents(store, threads.calls(), damages);
        return config.spamFilter()
                .map(it ->
                        new SpamLearning(
                                it, store.positions(), contents, peers, clock, random, meters));
    }

    EventEnvironment events(AccountOwners owners, AccountService accounts, Workload workload) {
        return new EventEnvironment(
                owners,
                store.messages(),
                store.positions(),
                accounts.store().registry(),
                secrets(),
                accounts.names(),
                accounts.loginHistory(),
                peers,
                copy,
                threads.calls(),
                workload.inBackground(Runnable::run),
                threads::pause,
                clock,
                random,
                meters);
    }

    MailExpiry expiry(AccountOwners owners) {
        return new MailExpiry(
                owners, store.expiries(), config.standardExpiry(), clock, random, meters);
    }

    IndexCopies indexCopies() {
        var files =
                new IndexFiles(
                        new FileChunks(store.blobs(), threads.calls()),
                        objects.map(ObjectStorage::files));
        return new IndexCopies(store.indexManifests(), files, clock, random);
    }
}
