package io.culver.node.cut;

import static io.culver.node.cut.Scene.Trait.EACH_TIME;
import static io.culver.node.cut.Scene.Trait.MANY;
import static io.culver.node.cut.Scene.Trait.NO_STATUS;
import static io.culver.node.cut.Scene.Trait.UNSEEN;

import io.culver.accounts.credential.OneTimeCode;
import java.time.Duration;
import java.util.List;

/** The scenes of accounts, their logins and their domains. */
final class AccountScenes {
    private static final String FACTOR =
            "account second-factor {account:$ada, state:'on', codes:true}";
    private static final String PANEL = "administrator add {name:$bob, domains:['a.example']}";
    private static final String ADDRESS = " {group:'team@a.example', address:'all@a.example'}";

    private AccountScenes() {}

    static List<Scene> directory() {
        return List.of(
                Scene.of("account add {account:'eve@a.example', password:$old}")
                        .then("account delete {account:'eve@a.example'}"),
                Scene.of("account alias {account:$ada, alias:$king}")
                        .then("account alias {account:$ada, alias:$king, remove:true}")
                        .leaving(
                                "row journal-aliases",
                                "The directory decides; the row is an index."),
                Scene.of("account alias {account:$ada, alias:$king, remove:true}")
                        .after("account alias {account:$ada, alias:$king}")
                        .leaving(
                                "row journal-aliases",
                                "The directory decides; the row is an index."),
                Scene.of("account delete {account:$ada}").then("account undelete {account:$ada}"),
                Scene.of("account delete {account:$ada, now:true}"),
                Scene.of("account undelete {account:$ada}")
                        .after(FACTOR, "account delete {account:$ada}")
                        .then("account delete {account:$ada}"),
                Scene.of("account rename {account:$ada, newName:$king}")
                        .after(ProgramScenes::setSignature)
                        .then("account rename {account:$king, newName:$ada}"),
                Scene.of("account disable {account:$ada}").then("account enable {account:$ada}"),
                Scene.of("account enable {account:$ada}")
                        .after("account disable {account:$ada}")
                        .then("account disable {account:$ada}"),
                Scene.of("account password {account:$ada, password:$new, keepCredentials:true}")
                        .then(
                                "account password {account:$ada, password:$last, keepCredentials:true}"),
                Scene.of("account password {account:$ada, password:$new}")
                        .then("account password {account:$ada, password:$last}")
                        .gradually(
                                "ADA credential phone|session by app password",
                                "App passwords end first, as the caller has asked."),
                new Scene("erasure", World::sweep)
                        .after("account delete {account:$ada}")
                        .after((world, _) -> world.clock.advance(Duration.ofDays(20)))
                        .with(UNSEEN));
    }

    static List<Scene> settings() {
        return List.of(
                Scene.of("account add {from:$file}")
                        .after((world, node) ->
                                world.upload(
                                        node,
                                        "users",
                                        "eve@b.example:{PLAIN}correct horse 1\nmay@b.example:{PLAIN}correct horse 1\n"))
                        .with(MANY, NO_STATUS),
                Scene.of("account loss-notices {account:$ada, setting:'off'}")
                        .then("account loss-notices {account:$ada, setting:'on'}"),
                Scene.of("account names {account:$ada, separator:'.'}")
                        .then("account names {account:$ada, reset:true}"),
                Scene.of("account quota {account:$ada, storage:'1G'}")
                        .then("account quota {account:$ada, storage:'2G'}"),
                Scene.of("account retention {account:$ada, period:'30d'}")
                        .then("account retention {account:$ada, period:'60d'}"),
                Scene.of("account uidls {account:$ada, uidls:['1=kept']}"),
                Scene.of("account resync {account:$ada}").with(EACH_TIME),
                Scene.of("account shared {account:$ada, setting:'on'}")
                        .then("account shared {account:$ada, setting:'off'}"),
                Scene.of("account expiry {account:$ada, trash:'30d'}")
                        .then("account expiry {account:$ada, trash:'60d'}"),
                Scene.of("account person {account:$ada, person:'Ada King'}")
                        .then("account person {account:$ada, person:'Ada Byron'}"),
                Scene.of("console: account consent give {account:$ada}"),
                Scene.of("console: account consent withdraw {account:$ada}")
                        .after("console: account consent give {account:$ada}"),
                Scene.of("account verify {account:$ada, content:true}").with(UNSEEN));
    }

    static List<Scene> credentials() {
        return List.of(
                Scene.of("account acts-for-others {account:$bob, setting:'on'}")
                        .then("account acts-for-others {account:$bob, setting:'off'}"),
                Scene.of("account acts-for-others {account:$bob, setting:'off'}")
                        .after("account acts-for-others {account:$bob, setting:'on'}")
                        .after((world, node) ->
                                world.sessions.put(
                                        "Bob",
                                        world.logIn(
                                                node,
                                                World.BOB,
                                                world.value("old"),
                                                World.ADA.value()))),
                Scene.of("account app-password add {account:$ada, name:'tablet'}"),
                Scene.of("account app-password revoke {account:$ada, name:'phone'}")
                        .gradually(
                                "session by app",
                                "The user has asked to end them. They end first, for nodes that do not compare credentials."),
                Scene.of(FACTOR).with(EACH_TIME),
                Scene.of("second-factor begin {account:$ada}").with(UNSEEN),
                new Scene("second-factor confirm", AccountScenes::confirm)
                        .after("second-factor begin {account:$ada}"),
                Scene.of("second-factor remove {account:$ada}").after(FACTOR).then(FACTOR),
                Scene.of("second-factor recovery-codes {account:$ada}")
                        .after(FACTOR)
                        .with(EACH_TIME),
                Scene.of("account demand password {account:$ada, state:'on'}"),
                Scene.of("account demand sign-on {account:$ada, state:'off'}")
                        .after((world, node) ->
                                node.node.access().demands().demandSignOn(world.ada, true)),
                Scene.of("session end {target:$ada}"),
                Scene.of("limit release {target:$ada}").with(UNSEEN),
                Scene.of("dialogue start {account:$ada}").with(UNSEEN),
                Scene.of("dialogue stop {account:$ada}")
                        .after("dialogue start {account:$ada}")
                        .with(UNSEEN));
    }

    static List<Scene> console() {
        return List.of(
                Scene.of("nobody: console login {account:$ada, password:$old}").with(EACH_TIME),
                Scene.of("console: console logout {token:$console}"),
                Scene.of(
                                "console: console password {account:$ada, password:$new, presentPassword:$old, token:$console}")
                        .leaving(
                                "row console/",
                                "Only the caller's own login may end with the others: the intruder's is compared.")
                        .gradually("intruder: ", "Other logins end first, as the user has asked."),
                Scene.of("console: console lock-out {account:$ada, token:$console}")
                        .leaving(
                                "row console/",
                                "Only the caller's own login may end with the others: the intruder's is compared.")
                        .gradually("intruder: ", "Other logins end first, as the user has asked."),
                Scene.of("account login-link {account:$ada}").with(EACH_TIME),
                new Scene("console sso-end", SignOn::logIn)
                        .with(EACH_TIME, Scene.Trait.SIGN_ON)
                        .gradually(
                                "row journal-oidc",
                                "The verified user is linked as the next attempt would link them."),
                Scene.of("nobody: console link {key:$key}")
                        .after("account login-link {account:$ada}")
                        .after((world, _) ->
                                world.values.put(
                                        "key", world.value("link").replaceFirst(".*[=#]", "")))
                        .leaving(
                                "row console/",
                                "A link that was used up has shown an error, and must never work twice."));
    }

    static List<Scene> administrators() {
        return List.of(
                Scene.of(PANEL).then("administrator remove {name:$bob}"),
                Scene.of("administrator remove {name:$bob}").after(PANEL).then(PANEL),
                Scene.of("administrator renew {name:$bob}").after(PANEL).with(EACH_TIME),
                Scene.of("support add {domain:'a.example', account:$ada}"),
                Scene.of("support remove {domain:'a.example', name:$ada}")
                        .after("support add {domain:'a.example', account:$ada}"));
    }

    static List<Scene> domains() {
        return List.of(
                Scene.of("domain add {domain:'b.example', storage:'1G'}")
                        .after("account add {account:$king, password:$old}")
                        .leaving(
                                "row domain-member",
                                "A membership counts only while its domain is added."),
                Scene.of("domain set {domain:'a.example', storage:'1G'}")
                        .then("domain set {domain:'a.example', storage:'2G'}"),
                Scene.of("domain recount {domain:'a.example'}")
                        .with(UNSEEN, NO_STATUS)
                        .gradually(
                                "domain list after PT5M",
                                "It changes no number, and a round resumes it after a day."),
                Scene.of("domain remove {domain:'a.example'}")
                        .after(
                                "domain set {domain:'a.example', storage:'1G'}",
                                "domain brand {domain:'a.example', name:'A'}")
                        .with(MANY)
                        .leaving(
                                "row domain-member",
                                "A membership counts only while its domain is added."),
                Scene.of("domain remove {domain:'b.example'}")
                        .after(
                                "domain add {domain:'b.example'}",
                                "administrator add {name:'b', domains:['b.example']}")
                        .with(MANY),
                Scene.of("domain suspend {domain:'a.example'}")
                        .then("domain resume {domain:'a.example'}"),
                Scene.of("domain resume {domain:'a.example'}")
                        .after("domain suspend {domain:'a.example'}")
                        .then("domain suspend {domain:'a.example'}"),
                Scene.of("domain brand {domain:'a.example', name:'A'}"),
                Scene.of("group add {group:'team@a.example', user:$king}")
                        .after("account add {account:$king, password:$old}")
                        .then("group remove {group:'team@a.example', user:$king}"),
                Scene.of("group remove {group:'team@a.example', user:$ada}")
                        .then("group add {group:'team@a.example', user:$ada}"),
                Scene.of("group delete {group:'empty@a.example'}")
                        .after(
                                "mailbox share {account:$ada, mailbox:'INBOX', with:'\\u0024empty@a.example', rights:'lr'}")
                        .with(MANY),
                Scene.of("group address add" + ADDRESS).then("group address remove" + ADDRESS),
                Scene.of("group address remove" + ADDRESS).after("group address add" + ADDRESS));
    }

    private static void confirm(World world, CutNode node) {
        String code =
                OneTimeCode.at(OneTimeCode.parseSeed(world.value("seed")), world.clock.instant());
        world.run(
                node,
                "second-factor confirm {account:$ada, seed:$seed, code:'%s'}".formatted(code));
    }
}
