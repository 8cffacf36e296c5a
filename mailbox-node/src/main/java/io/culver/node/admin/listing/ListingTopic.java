package io.culver.node.admin.listing;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DeletionIndex;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Encryption;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.Administrators;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.ListIndex;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.storage.StoreLayout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Lists of accounts. */
public record ListingTopic(
        AccountOwners owners,
        HostedDomains domains,
        NameForms forms,
        Access access,
        Administrators administrators,
        NearlyFull nearlyFull,
        People people,
        AccountIds ids,
        List<Round> rounds)
        implements Topic {
    public static final Commands<ListingTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            ListAccounts.class,
                            ListDeletedAccounts.class,
                            FindAccounts.class,
                            CountAccounts.class,
                            SetPerson.class),
                    Map.of());

    private static final Duration MENDING = Duration.ofMinutes(1);

    public static ListingTopic of(MailboxService core, AccessTopic access, NodeJobs jobs) {
        Registry registry = core.accounts().store().registry();
        var people = new People(registry, core.accounts().domains());
        core.accounts().domains().watch(people);

        return new ListingTopic(
                core.mail().owners(),
                core.accounts().domains(),
                core.accounts().forms(),
                access.access(),
                access.administrators(),
                new NearlyFull(core.mail().owners(), jobs),
                people,
                new AccountIds(core.accounts().names(), registry, access.access(), core.threads()),
                Stream.concat(indexing(core).stream(), mending(core, people).stream()).toList());
    }

    /** The key of the index of people does not outlive its master key. ADR 0135 */
    private static Optional<Round> mending(MailboxService core, People people) {
        return core.mail()
                .store()
                .encryption()
                .filter(it -> !it.masterKeys().isEmpty())
                .map(it ->
                        Round.every(MENDING, "people", pass -> mend(it, people, pass)).lengthy());
    }

    private static void mend(Encryption layer, People people, Pass pass) {
        if (pass.leads()) {
            layer.accountRows().mendHiddenNames(() -> people.listAll(pass::giveWay));
        }
    }

    /** Only Cassandra has an index of deleted accounts. */
    private static List<Round> indexing(MailboxService core) {
        if (core.mail().store().layout().get().kind() != StoreLayout.Kind.CASSANDRA) {
            return List.of();
        }
        AccountStore store = core.accounts().store();
        Consumer<Runnable> filling =
                between -> new DeletionIndex(store.registry()).fill(store.directory(), between);
        return List.of(new ListIndex(DeletionIndex.COMPLETE, store.registry(), filling).round());
    }

    @Override
    public void erase(DirectoryEntry account) {
        people.unlist(account);
    }
}
