package io.culver.standalone.server;

import io.culver.mailbox.order.Candidate;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.node.feature.takeover.OtherStores;
import io.culver.node.feature.transfer.Opened;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Settings;
import io.culver.storage.Succession;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.storage.embedded.Relatives;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Opens the stores that may be later than a restored one, with this process's settings and keys.
 */
record RelatedStores(Settings settings, Succession succession, Clock clock) implements OtherStores {

    @Override
    public List<Candidate> find(List<String> named, BiConsumer<String, String> unreadable) {
        return Stores.cassandra(settings)
                .map(it -> keyspaces(it, named))
                .orElseGet(() -> directories(named, unreadable));
    }

    private List<Candidate> directories(List<String> named, BiConsumer<String, String> unreadable) {
        var relatives = new Relatives(Path.of(settings.server().data()).resolve("store"));
        return relatives
                .find(
                        named.stream().map(Path::of).toList(),
                        (place, cause) -> unreadable.accept(place.toString(), cause))
                .stream()
                .map(it ->
                        new Candidate(
                                it.directory().toString(), it.lead(), () -> open(it.directory())))
                .toList();
    }

    private Opened open(Path directory) {
        Store store =
                EmbeddedStore.openToRead(
                        EmbeddedConfig.in(directory), Stores.encryption(settings, clock));
        return new Opened(store, store.accounts());
    }

    /** A keyspace has no copies, so it is later than each of its backups. */
    private List<Candidate> keyspaces(CassandraConfig own, List<String> named) {
        List<Candidate> all = new ArrayList<>();
        named.forEach(it -> all.add(new Candidate(it, 1, () -> openNamed(own, it))));
        List<String> former = succession.formerPlaces();
        if (!former.isEmpty() && !former.getLast().equals(own.keyspace()) && named.isEmpty()) {
            boolean isSuccessor = former.size() > 1;
            all.add(
                    new Candidate(
                            "the keyspace " + former.getLast(),
                            1,
                            () -> open(own.withKeyspace(former.getLast(), 1), isSuccessor)));
        }
        return all;
    }

    private Opened openNamed(CassandraConfig own, String name) {
        if (!Files.isRegularFile(Path.of(name))) {
            return open(own.withKeyspace(name, 1), false);
        }
        return open(
                Stores.cassandra(ConfigFile.read(Path.of(name)))
                        .orElseThrow(() ->
                                new ConfigurationException("its culver.store is not cassandra")),
                false);
    }

    private Opened open(CassandraConfig config, boolean isKnownToBeRelated) {
        Store store = CassandraStore.openToRead(config, Stores.encryption(settings, clock));
        try {
            if (!isKnownToBeRelated && !succession.mayStemFrom(store.marks().succession())) {
                throw new ConfigurationException("the backup is of another store");
            }
            return new Opened(store, store.accounts());
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }
}
