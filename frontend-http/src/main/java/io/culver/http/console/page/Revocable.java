package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.model.LoginName;
import io.culver.node.access.Access;
import io.culver.node.account.ShowAccount;
import io.culver.node.account.Switch;
import io.culver.node.api.Operation;
import io.culver.node.api.Paged;
import io.culver.node.login.ListAppPasswords;
import io.culver.node.login.RevokeAppPassword;
import io.culver.node.mailbox.ChangeSender;
import io.culver.node.mailbox.Grantee;
import io.culver.node.mailbox.KeyedRight;
import io.culver.node.mailbox.ListShares;
import io.culver.node.mailbox.RevokeRight;
import io.culver.node.mailbox.RightLetters;
import io.culver.node.mailbox.Share;
import io.culver.node.mailbox.ShareMailbox;
import io.culver.node.past.ShowConsent;
import io.culver.node.past.WithdrawConsent;
import io.culver.node.sieve.Absence;
import io.culver.node.sieve.DeactivateScript;
import io.culver.node.sieve.ListRules;
import io.culver.node.sieve.RemoveRule;
import io.culver.node.sieve.Rule;
import io.culver.node.sieve.SetAbsence;
import io.culver.node.sieve.ShowAbsence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A way to an account's mail that outlasts a new password and the end of all sessions.
 *
 * @param id names it in a form
 * @param isAllowed whether the caller may revoke it
 */
public record Revocable(String id, Content text, Operation<?, ?> revocation, boolean isAllowed) {
    /**
     * What the caller can see of an account.
     *
     * @param isComplete false if filters or shares are left out
     */
    public record Found(List<Revocable> all, boolean isComplete) {}

    /** App passwords come first, as their holder could bring the others back. */
    static Found in(Visit visit) {
        LoginName account = visit.account();
        List<Revocable> all = appPasswords(visit);
        if (!visit.may(ListShares.class)
                || visit.run(new ShowAccount(account)).storage().isEmpty()) {
            return new Found(all, false);
        }
        if (visit.may(ListRules.class)) {
            absence(visit).ifPresent(all::add);
            all.addAll(filters(visit));
        }
        ListShares.Listed listed =
                visit.run(new ListShares(account, Optional.empty(), Optional.of(Paged.MOST)));
        listed.senders().forEach(it -> all.add(sender(visit, it)));
        List<Share> shares = listed.given();
        listed.keyed().forEach(it -> all.add(keyed(visit, it)));
        shares.stream()
                .filter(it -> !it.negative() && !hasKey(it, listed))
                .forEach(it -> all.add(share(visit, it)));
        Optional<Content> consent =
                visit.run(new ShowConsent(account))
                        .until()
                        .map(it -> visit.words().say("consent.given", it));
        consent.ifPresent(it ->
                all.add(new Revocable("consent", it, new WithdrawConsent(account), visit.isOwn())));
        return new Found(all, visit.may(ListRules.class) && shares.size() < Paged.MOST);
    }

    private static List<Revocable> appPasswords(Visit visit) {
        Words words = visit.words();
        List<Revocable> all = new ArrayList<>();
        for (ListAppPasswords.Entry it :
                visit.run(new ListAppPasswords(visit.account())).passwords()) {
            Content use =
                    it.used()
                            .map(at -> words.say("app-passwords.used", at))
                            .orElse(words.say("app-passwords.unused"));
            all.add(
                    new Revocable(
                            it.id(),
                            words.say("lock-out.app-password", it.name(), it.created(), use),
                            new RevokeAppPassword(visit.account(), it.name()),
                            visit.may(RevokeAppPassword.class)));
        }
        return all;
    }

    /** An intruder's note can tell each sender to write or pay elsewhere. */
    private static Optional<Revocable> absence(Visit visit) {
        var off =
                new SetAbsence(
                        visit.account(),
                        Switch.OFF,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return Optional.of(visit.run(new ShowAbsence(visit.account())))
                .filter(Absence::on)
                .map(it -> visit.words().say("lock-out.absence", it.text().replaceAll("\\s+", " ")))
                .map(text -> new Revocable("absence", text, off, visit.may(SetAbsence.class)));
    }

    /** All rules, as one that files or marks mail can hide it, too. */
    private static List<Revocable> filters(Visit visit) {
        Words words = visit.words();
        ListRules.Listed filters = visit.run(new ListRules(visit.account()));
        List<Revocable> all = new ArrayList<>();
        for (ListRules.Entry it : filters.rules()) {
            all.add(
                    new Revocable(
                            "rule " + it.id(),
                            rule(words, it.rule()),
                            new RemoveRule(visit.account(), it.id()),
                            visit.may(RemoveRule.class)));
        }
        if (filters.ownScript().isPresent()
                || (filters.edited() && filters.running())
                || !filters.otherForwards().isEmpty()) {
            Content text =
                    filters.otherForwards().isEmpty()
                            ? words.say("lock-out.script")
                            : words.say("safety.script", filters.otherForwards());
            all.add(
                    new Revocable(
                            "scripts",
                            words.say("lock-out.stops-all", text),
                            new DeactivateScript(visit.account()),
                            visit.may(DeactivateScript.class)));
        }
        return all;
    }

    private static Content rule(Words words, Rule rule) {
        Content action =
                rule.forward()
                        .map(it -> words.say("safety.forward", it))
                        .or(() -> rule.fileInto().map(it -> words.say("lock-out.files", it)))
                        .orElse(words.say(rule.discard() ? "lock-out.discards" : "lock-out.marks"));
        return words.say(
                "lock-out.rule",
                action,
                words.text("filters.field", rule.field()),
                words.text("filters.match", rule.match()),
                rule.value());
    }

    private static Revocable share(Visit visit, Share it) {
        Words words = visit.words();
        return new Revocable(
                Link.to("share", "mailbox", it.mailbox(), "with", it.with()),
                words.say(
                        "history.shared",
                        it.mailbox(),
                        new Sentences(words).grantee(it.user(), it.group())),
                new ShareMailbox(
                        visit.account(),
                        it.mailbox(),
                        it.with(),
                        new RightLetters(""),
                        Optional.empty()),
                visit.may(ShareMailbox.class));
    }

    static boolean hasKey(Share share, ListShares.Listed listed) {
        return (share.anyone() || share.with().value().endsWith(Access.HIDDEN.value()))
                && listed.keyed().stream()
                        .anyMatch(it -> it.mailbox().equals(Optional.of(share.mailbox())));
    }

    public static Revocable keyed(Visit visit, KeyedRight right) {
        Words words = visit.words();
        Content text =
                right.field()
                        .map(it -> words.say("lock-out.identity", it))
                        .or(() ->
                                right.mailbox().map(it -> words.say("lock-out.outside-share", it)))
                        .orElse(words.say("lock-out.outside-sender"));
        return new Revocable(
                "key " + right.key(),
                text,
                new RevokeRight(visit.account(), right.key()),
                visit.may(RevokeRight.class));
    }

    private static Revocable sender(Visit visit, LoginName user) {
        return new Revocable(
                "sender " + user,
                visit.words().say("sharing.sender", user),
                new ChangeSender(
                        visit.account(), new Grantee(user.value()), true, Optional.empty()),
                visit.may(ChangeSender.class));
    }
}
