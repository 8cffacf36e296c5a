package io.culver.node.cut;

import static io.culver.node.cut.Scene.Trait.BUCKET;
import static io.culver.node.cut.Scene.Trait.EACH_TIME;
import static io.culver.node.cut.Scene.Trait.MANY;
import static io.culver.node.cut.Scene.Trait.NO_STATUS;
import static io.culver.node.cut.Scene.Trait.UNSEEN;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.LogPosition;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.feature.webhook.feed.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The scenes of receivers, tasks, legal holds, buckets and sites. */
final class ClusterScenes {
    private static final String RECEIVER = "receiver add {name:'panel', domain:'a.example'}";
    private static final String HOLD = "hold add {matter:'order', accounts:[$ada]}";
    private static final String RELEASE = "hold release {matter:'order'}";
    private static final String APPROVE = "token: hold approve {matter:'order', request:$request}";
    private static final String FOLLOW = "site follow {address:'other:1', invitation:$file}";
    private static final String FORCE = "site promote {force:true}";

    private static final String IN_STEPS =
            "Sites change in steps, which 'site status' shows. RoleSimulationTest judges those.";
    private static final String STEPS = "row site|row journal-loss|culver/rescue";

    private static final String RESUMED =
            "A repetition resumes the work or asks anew, and the record says so. Picture checks that no file lacks its action.";
    private static final String EVIDENCE =
            "row file/.* after PT5M|^action .*(resumed|requested|finished)|row matter-requests";

    private ClusterScenes() {}

    static List<Scene> receivers() {
        return List.of(
                Scene.of(RECEIVER),
                Scene.of("receiver remove {name:'panel', domain:'a.example'}")
                        .after(RECEIVER)
                        .then(RECEIVER)
                        .gradually(
                                "receiver (list|show)",
                                "The caller got an error, and the list says \"removing\" until they repeat it."),
                Scene.of("receiver renew {name:'hook'}")
                        .after("receiver add {name:'hook', address:'http://127.0.0.1:9/'}")
                        .with(EACH_TIME, UNSEEN),
                Scene.of("account rename {account:$ada, newName:$king, keep:true}")
                        .after("receiver add {name:'panel', kinds:['account']}")
                        .gradually(
                                "row journal-aliases",
                                "The directory decides on the kept alias; the row is an index."),
                Scene.of("event confirm {name:'panel', domain:'a.example', receipts:[$receipt]}")
                        .after(RECEIVER)
                        .after(ClusterScenes::deliver)
                        .with(Scene.Trait.UNCUT),
                new Scene("start of a task", ClusterScenes::startTask)
                        .gradually(
                                "row task",
                                "The caller got an error, and the failed task says the same."),
                Scene.of("task cancel {task:1}").after(ClusterScenes::startTask),
                Scene.of("recipient start-waiting"),
                Scene.of("recipient stop-waiting").after("recipient start-waiting"),
                Scene.of("cluster adopt")
                        .after((world, _) ->
                                world.livingNodes().forEach(it -> it.core.copy().mark()))
                        .with(MANY));
    }

    static List<Scene> holds() {
        return List.of(
                Scene.of(HOLD)
                        .gradually(
                                "^action |row matter|row hold-",
                                "The record has each step that was taken. Only the hold itself keeps mail."),
                Scene.of(APPROVE)
                        .after(requested(RELEASE))
                        .gradually(
                                "^action ",
                                "An attempt to approve is recorded, and allows nothing."),
                Scene.of("hold withdraw {matter:'order', request:$request}")
                        .after(requested(RELEASE))
                        .gradually(
                                "(^action .*withdrawn|row matter-requests).* after PT5M",
                                "The request cannot be used any more, and the daily check records that."),
                Scene.of(RELEASE)
                        .after(requested(RELEASE))
                        .after(APPROVE)
                        .leaving(
                                "row matter-requests|^action .*resumed",
                                "Placing the hold again ends an approval that was not used up.")
                        .gradually("^action ", "An attempt is recorded before it has an effect."),
                Scene.of("hold search {matter:'order'}")
                        .after(requested("hold search {matter:'order'}"))
                        .after(APPROVE)
                        .with(NO_STATUS)
                        .leaving(EVIDENCE, RESUMED)
                        .gradually("^action ", "An attempt is recorded before it has an effect."),
                Scene.of("hold export {matter:'order'}")
                        .after(requested("hold export {matter:'order'}"))
                        .after(APPROVE)
                        .with(NO_STATUS)
                        .leaving(EVIDENCE, RESUMED)
                        .gradually("^action ", "An attempt is recorded before it has an effect."),
                Scene.of("account delete {account:$bob, now:true}")
                        .after("hold add {matter:'order', accounts:[$bob]}")
                        .leaving(
                                "(^action .*account_deleted|row matter-accounts).* after PT5M",
                                "A failure would reveal the hold; the daily check completes the record."));
    }

    static List<Scene> buckets() {
        return List.of(
                Scene.of("objects move").after(ClusterScenes::age).with(BUCKET, UNSEEN),
                Scene.of("objects return")
                        .after(ClusterScenes::age)
                        .after("objects move")
                        .after(ClusterScenes::age)
                        .after("objects move")
                        .with(BUCKET, UNSEEN),
                Scene.of("objects adopt").with(BUCKET, UNSEEN));
    }

    static List<Scene> sites() {
        return List.of(
                Scene.of("site add {name:'other'}").gradually(STEPS, IN_STEPS),
                Scene.of("site remove {name:'other'}").after(ClusterScenes::lead),
                Scene.of("site demote").after(ClusterScenes::lead).gradually(STEPS, IN_STEPS),
                Scene.of("site demote {cancel:true}")
                        .after(ClusterScenes::lead)
                        .after("site demote"),
                Scene.of("site erase {account:$ada}").after("account delete {account:$ada}"),
                Scene.of(FOLLOW).after(ClusterScenes::handOver).gradually(STEPS, IN_STEPS),
                Scene.of("site pause").after(ClusterScenes::follow),
                Scene.of("site resume").after(ClusterScenes::follow).after("site pause"),
                Scene.of("site promote")
                        .after(ClusterScenes::follow)
                        .after("elsewhere: site demote")
                        .gradually(STEPS, IN_STEPS),
                Scene.of(FORCE)
                        .after(ClusterScenes::follow)
                        .after("site pause")
                        .gradually(STEPS, IN_STEPS)
                        .leaving("former-primaries", "The row is written when it is first needed."),
                Scene.of("site confirm").after(ClusterScenes::follow).after("site pause", FORCE),
                Scene.of("site give-up {all:true}")
                        .after(ClusterScenes::follow)
                        .after("site pause", FORCE),
                Scene.of("site rescue")
                        .after(ClusterScenes::follow)
                        .after("site pause")
                        .after((world, _) -> world.append(world.otherSite(), "INBOX", 30))
                        .after(FORCE)
                        .with(MANY, NO_STATUS)
                        .gradually(STEPS, IN_STEPS)
                        .with(Scene.Trait.REPORTS),
                Scene.of("site reinit {account:$ada, discard:true}").after(ClusterScenes::follow),
                Scene.of("site restore {at:$earlier}")
                        .after(MailScenes.DELETE)
                        .after(ClusterScenes::follow)
                        .after("site pause", FORCE)
                        .with(MANY, NO_STATUS)
                        .with(Scene.Trait.REPORTS));
    }

    private static void startTask(World world, CutNode node) {
        var _ =
                world.client(node, "operator")
                        .start(new VerifyAccounts(Optional.of(World.ADA), false, false));
    }

    /** Leaves the request for a second officer. */
    private static Step requested(String line) {
        return (world, node) -> {
            world.run(HOLD, "administrator add {name:'officer', rights:['holds']}");
            var refusal = assertThrows(MailException.class, () -> world.run(node, line));
            world.values.put("request", String.valueOf(refusal.getMessage()).split(" ", 3)[1]);
        };
    }

    private static void age(World world, CutNode node) {
        world.clock.advance(Duration.ofDays(400));
        node.pass("buckets"::equals);
    }

    /** The two nodes get a standby. */
    private static void lead(World world, CutNode node) {
        world.run(node, "site add {name:'other'}");
        world.upload(world.otherSite(), "invitation", world.value("invitation"));
        world.run("elsewhere: " + FOLLOW);
        world.ship();
    }

    /** The standby takes over, and invites them. */
    private static void handOver(World world, CutNode node) {
        lead(world, node);
        world.run("site demote", "elsewhere: site promote", "elsewhere: site add {name:'other'}");
        world.upload(node, "invitation", world.value("invitation"));
    }

    private static void follow(World world, CutNode node) {
        handOver(world, node);
        world.run(FOLLOW);
        world.ship();
    }

    /** Leaves the receipt for a new message's event. */
    private static void deliver(World world, CutNode node) {
        world.append(node, "INBOX", 30);
        ModSeq head = world.store.accountLog().head(world.ada).orElseThrow().seq();
        world.values.put(
                "receipt", new Receipt(world.ada, false, new LogPosition(head, 0)).toString());
    }
}
