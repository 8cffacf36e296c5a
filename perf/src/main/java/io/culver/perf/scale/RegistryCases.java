package io.culver.perf.scale;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.admin.mailbox.DeleteMailbox;
import io.culver.node.admin.mailbox.RenameMailbox;
import io.culver.node.feature.past.Recovery;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.Administrator;
import io.culver.node.frame.access.LogIn;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskQueue;
import io.culver.node.frame.task.TaskState;
import io.culver.perf.scale.cassandra.Keyspaces;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;
import io.grpc.Channel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Lists and tasks in a large installation. */
final class RegistryCases {
    private static final String DOMAIN = "'domain':'small.example'";

    /** The routes that list something. {@code DomainReadsTest} has all routes. */
    private static final Map<String, String> LISTS =
            Map.of(
                    "domain show",
                    DOMAIN,
                    "domain list",
                    "",
                    "group list",
                    "",
                    "account list",
                    "",
                    "account find",
                    "'text':'ad'",
                    "receiver list",
                    "",
                    "task list",
                    "");

    private RegistryCases() {}

    static void lists(Trial trial) throws Exception {
        int others = trial.accounts(200_000, 20_000);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 0, 0));
        cluster.start();
        ClusterNode node = cluster.mailboxes().getFirst();
        Operator operator = Operator.at(node, trial);
        operator.run("domain add", DOMAIN);
        Accounts.add(
                cluster, List.of("ada@small.example", "bob@small.example", "cy@small.example"));
        operator.run("group add", "'group':'staff@small.example','user':'ada@small.example'");
        Secret token =
                operator.client()
                        .run(
                                AddAdministrator.of(
                                        new LoginName("panel"),
                                        List.of(new DomainName("small.example")),
                                        false,
                                        false,
                                        Optional.empty()))
                        .token();
        Operator panel = Operator.as(Optional.of(token), Operator.connect(node, trial));
        trial.await(
                "the lists are indexed",
                () -> trial.keyspaces().rows(cluster.keyspace(), "store") >= 2);
        Map<String, Long> alone = octets(cluster, panel);

        trial.step("writing " + Findings.number(others) + " accounts");
        addOthers(trial.keyspaces(), cluster.keyspace(), others);
        octets(cluster, panel)
                .forEach((route, it) ->
                        trial.findings()
                                .atMost(
                                        route
                                                + ": octets read beside "
                                                + Findings.number(others)
                                                + " accounts",
                                        it.doubleValue(),
                                        alone.getOrDefault(route, 0L).doubleValue()));
        afterManyDeletions(trial, cluster, panel, others);
    }

    private static void addOthers(Keyspaces keyspaces, String keyspace, int count) {
        keyspaces.addLogins(keyspace, count);
        keyspaces.write(
                keyspace,
                "INSERT INTO %s.shared_with (user_id, owner_id, owner_login) VALUES (?, ?, ?)",
                count / 5,
                it -> {
                    var group = new GroupName("g" + it + "@example.org");
                    return List.of(
                            new UUID(0, 2),
                            SharingRecords.group(group).value(),
                            group.identifier().value());
                });
        keyspaces.addRows(
                keyspace,
                count / 5,
                it -> List.of("groups " + it % 32, "g" + it + "@example.org", "1"));
        keyspaces.addRows(
                keyspace,
                count / 100,
                it ->
                        List.of(
                                "administrator",
                                "a" + it,
                                RecordJson.write(
                                        new Administrator(
                                                new LoginName("a" + it),
                                                "1",
                                                List.of(new DomainName("example.org")),
                                                false,
                                                false,
                                                Optional.empty(),
                                                Optional.empty(),
                                                "none",
                                                false,
                                                List.of(),
                                                List.of(),
                                                Optional.empty()))));
    }

    /** The least of three calls, as the node's timers read too. */
    private static Map<String, Long> octets(CulverCluster cluster, Operator panel) {
        Map<String, Long> least = new TreeMap<>();
        for (int i = 0; i < 3; i++) {
            LISTS.forEach((route, arguments) -> {
                CqlTraffic before = cluster.proxy().traffic();
                panel.run(route, arguments);
                least.merge(
                        route, cluster.proxy().traffic().since(before).total().octets(), Math::min);
            });
        }
        return least;
    }

    /** The tombstones are those that so many uploads and tasks leave. */
    private static void afterManyDeletions(
            Trial trial, CulverCluster cluster, Operator panel, int count) throws IOException {
        trial.step("deleting " + Findings.number(count) + " uploads and tasks");
        String delete = "DELETE FROM %s.registry WHERE section = ? AND name = ?";
        trial.keyspaces()
                .write(
                        cluster.keyspace(),
                        delete,
                        count,
                        it -> List.of("file/" + it % DirectorySlice.COUNT, "f" + it));
        trial.keyspaces()
                .write(
                        cluster.keyspace(),
                        delete,
                        count,
                        it ->
                                List.of(
                                        "task-" + it / 1000,
                                        String.format(Locale.ROOT, "%04d", 1000 - it % 1000)));
        var queue =
                new TaskQueue(
                        count - 1L,
                        List.of(),
                        List.of((count - 1L) / 1000),
                        Instant.now(),
                        List.of());
        trial.keyspaces()
                .addRows(
                        cluster.keyspace(),
                        1,
                        _ -> List.of("task", "queue", RecordJson.write(queue)));
        cluster.proxy().takeCosts();

        byte[] list =
                "name,password\ndee@small.example,correct horse\n"
                        .getBytes(StandardCharsets.US_ASCII);
        StoredFile file = panel.client().upload("accounts.csv", new ByteArrayInputStream(list));
        Task task =
                panel.await(
                        panel.client()
                                .start(
                                        Operator.operation(
                                                "account add", "'from':'" + file.value() + "'")));
        panel.run("account show", "'account':'dee@small.example'");
        panel.run("task list", "");
        Operator.at(cluster.mailboxes().getFirst(), trial)
                .run("file clear", ""); // reads all slices
        trial.findings()
                .none(
                        "failures of the next upload and task",
                        task.state() == TaskState.DONE ? 0 : 1);
        trial.findings().none("warnings of Cassandra", cluster.proxy().takeCosts().warnings());
    }

    static void tasks(Trial trial) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(2, 0, 0, 0));
        cluster.start();
        Accounts.add(cluster, Accounts.logins(100));
        List<Operator> nodes =
                cluster.mailboxes().stream().map(it -> Operator.at(it, trial)).toList();

        double each = writesOfTasks(trial, cluster, nodes, 10);
        trial.findings().note("10 tasks: conditional writes for each", each);
        trial.findings()
                .atMost(
                        "100 tasks: conditional writes for each",
                        writesOfTasks(trial, cluster, nodes, 100),
                        1.2 * each);
    }

    private static double writesOfTasks(
            Trial trial, CulverCluster cluster, List<Operator> nodes, int count)
            throws InterruptedException {
        trial.step(count + " tasks at once");
        trial.awaitSilence(cluster);
        cluster.proxy().takeCosts();
        Function<Integer, Long> start =
                it -> startBringingBack(nodes.get(it % nodes.size()), Accounts.login(it));
        List<Long> tasks =
                IntStream.range(0, count)
                        .boxed()
                        .gather(Gatherers.mapConcurrent(count, start))
                        .toList();
        long failed =
                tasks.stream()
                        .map(nodes.getFirst()::await)
                        .filter(it -> it.state() != TaskState.DONE)
                        .count();
        trial.findings().none(count + " tasks: failures", failed);
        return (double) cluster.proxy().takeCosts().conditionalWrites() / count;
    }

    private static long startBringingBack(Operator caller, String login) {
        return caller.client()
                .start(Operator.operation("account bring-back", "'account':'" + login + "'"));
    }

    static void userTasks(Trial trial) throws Exception {
        int few = 20;
        int many = trial.accounts(2_000, 200);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(2, 0, 0, 1));
        cluster.mailboxes().forEach(it -> it.setJavaOptions("-XX:+UseSerialGC")); // hashes need C2

        cluster.start();
        Accounts.addHashed(trial, cluster, Accounts.logins(few + many));
        Operator operator = Operator.at(cluster.mailboxes().getFirst(), trial);
        List<Channel> nodes =
                cluster.mailboxes().stream().map(it -> Operator.connect(it, trial)).toList();
        Map<String, Operator> users = new ConcurrentHashMap<>();
        trial.forEach(
                "losing mail",
                few + many,
                it ->
                        users.put(
                                Accounts.login(it),
                                loseMail(
                                        Accounts.login(it),
                                        cluster,
                                        operator,
                                        nodes.get(it % nodes.size()))));
        List<Map.Entry<String, Operator>> all = List.copyOf(users.entrySet());

        double each = bringBack(trial, cluster, all.subList(0, few));
        trial.findings().note(few + " users: KB for each", each);
        trial.findings()
                .atMost(
                        Findings.number(many) + " users: KB for each",
                        bringBack(trial, cluster, all.subList(few, all.size())),
                        1.2 * each);
    }

    private static Operator loseMail(
            String login, CulverCluster cluster, Operator operator, Channel node)
            throws IOException {
        var user = new LoginName(login);
        var lost = new MailboxName("Lost");
        if (!Accounts.deliver(login, cluster)) {
            throw new IOException("a delivery was refused");
        }
        operator.client().run(new RenameMailbox(user, MailboxName.INBOX, lost));
        operator.client().run(new DeleteMailbox(user, lost, true));
        var logIn = new LogIn(Optional.of(user), Secret.of(Accounts.PASSWORD), Optional.empty());
        synchronized (node) { // a small node hashes one password at a time
            return Operator.as(
                    Optional.of(Operator.as(Optional.empty(), node).client().run(logIn).token()),
                    node);
        }
    }

    private static double bringBack(
            Trial trial, CulverCluster cluster, List<Map.Entry<String, Operator>> users)
            throws InterruptedException {
        trial.step(users.size() + " users bring mail back");
        Operator operator = Operator.at(cluster.mailboxes().getFirst(), trial);
        trial.awaitSilence(cluster);
        cluster.proxy().takeCosts();
        List<Long> tasks =
                users.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        users.size(),
                                        it -> startBringingBack(it.getValue(), it.getKey())))
                        .sorted()
                        .toList();
        long back =
                tasks.reversed().stream()
                        .map(operator::await)
                        .filter(it ->
                                it.state() == TaskState.DONE
                                        && it.resultAs(Recovery.class).orElseThrow().messages()
                                                == 1)
                        .count();
        trial.findings()
                .none(
                        Findings.number(users.size()) + " users: without their mail",
                        users.size() - back);
        return (double) cluster.proxy().takeCosts().octets() / 1e3 / users.size();
    }
}
