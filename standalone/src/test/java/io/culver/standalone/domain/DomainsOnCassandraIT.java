package io.culver.standalone.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Pages;
import io.culver.standalone.BareNode;
import io.culver.storage.StoreLayout;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two nodes that share a keyspace. */
@Proof
class DomainsOnCassandraIT {
    private static final DomainName DOMAIN = new DomainName("a.example");

    private static Store open() {
        CassandraNode node = CassandraNode.shared();
        var config =
                CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                        .withKeyspace("domains", 1);
        return CassandraStore.open(config, OpenTelemetry.noop(), new SimpleMeterRegistry());
    }

    @Test
    void fillADomainExactlyAndListIt() {
        try (Store one = open();
                Store two = open();
                var first = new BareNode(one);
                var second = new BareNode(two)) {
            List<BareNode> nodes = List.of(first, second);
            IntStream.range(0, 5)
                    .forEach(i ->
                            assertTrue(
                                    add(first, "old" + i + "@a.example")
                                            && add(first, i + "@b.example")));
            HostedDomains domains = first.core().accounts().domains();
            domains.add(
                    DOMAIN, new DomainSettings("", Map.of(), Optional.of(20L), Optional.empty()));

            long added =
                    IntStream.range(0, 30)
                            .boxed()
                            .gather(
                                    Gatherers.mapConcurrent(
                                            10, i -> add(nodes.get(i % 2), i + "@a.example")))
                            .filter(it -> it)
                            .count();
            assertEquals(15, added);
            assertEquals(20, domains.find(DOMAIN).orElseThrow().tally().accounts());

            List<String> all = list(second, Caller.OPERATOR);
            assertEquals(25, all.size());
            assertEquals(
                    all.stream().filter(it -> it.endsWith("@a.example")).sorted().toList(),
                    list(second, BareNode.administratorOf(DOMAIN)));
            assertEquals(
                    List.of(true),
                    one.layout().get().nodes().stream().map(StoreLayout.Node::isUp).toList());
        }
    }

    private static boolean add(BareNode on, String login) {
        try {
            on.accounts().findOrAdd(new LoginName(login));
            return true;
        } catch (MailException refusal) {
            assertEquals(MailError.LIMIT, refusal.error(), refusal::toString);
            return false;
        }
    }

    private static List<String> list(BareNode on, Caller caller) {
        var list =
                new ListAccounts(
                        Optional.empty(),
                        false,
                        false,
                        Optional.empty(),
                        false,
                        true,
                        true,
                        Optional.empty(),
                        Optional.of(7));
        return Pages.joined(list, it -> on.run(it, caller)).accounts().stream()
                .map(it -> it.account().value())
                .toList();
    }
}
