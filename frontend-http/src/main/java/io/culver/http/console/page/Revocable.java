package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.model.LoginName;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.login.ListAppPasswords;
import io.culver.node.admin.login.RemoveSecondFactor;
import io.culver.node.admin.login.RevokeAppPassword;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.admin.mailbox.ChangeSender;
import io.culver.node.admin.mailbox.KeyedRight;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.admin.mailbox.RevokeRight;
import io.culver.node.admin.mailbox.Share;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.admin.safety.AccessSetting;
import io.culver.node.admin.sieve.Absence;
import io.culver.node.admin.sieve.DeactivateScript;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.admin.sieve.RemoveRule;
import io.culver.node.admin.sieve.Rule;
import io.culver.node.admin.sieve.SetAbsence;
import io.culver.node.admin.sieve.ShowAbsence;
import io.culver.node.feature.past.ShowConsent;
import io.culver.node.feature.past.WithdrawConsent;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Paged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A way to an account's mail that outlasts a new password and the end of all sessions, such as an
 * app password, a filter or a share. The console lists these, each with a button that revokes it.
 *
 * <p>Most are revoked by name. A {@link KeyedRight} is revoked by id: it is part of a JMAP
 * identity, or the caller may not see its holder's name.
 *
 * @param id identifies it in a form
 * @param isAllowed whether the caller may revoke it
 */
public record Revocable(String id, Content text, Operation<?, ?> revocation, boolean isAllowed) {
    /**
     * Those of an account that the caller can see.
     *
     * @param isComplete false if filters or shares are left out
     */
    public record Found(List<Revocable> all, boolean isComplete) {}

    static Found in(Visit visit) {
        if (!visit.may(ListShares.class)
                || visit.run(new ShowAccount(visit.account())).storage().isEmpty()) {
            return new Found(
                    Stream.concat(appPasswords(visit).stream(), secondFactor(visit).stream())
                            .toList(),
                    false);
        }
        ListShares.Listed listed = shares(visit);
        return new Found(
                Stream.of(AccessSetting.values()).flatMap(it -> of(it, visit, listed)).toList(),
                visit.may(ListRules.class) && listed.given().size() < Paged.MOST);
    }

    static ListShares.Listed shares(Visit visit) {
        return visit.run(
                new ListShares(visit.account(), Optional.empty(), Optional.of(Paged.MOST)));
    }

    static Stream<Revocable> of(AccessSetting kind, Visit visit, ListShares.Listed listed) {
        Stream<Revocable> byId =
                listed.keyed().stream()
                        .filter(it -> kindOf(it) == kind)
                        .map(it -> revokedById(visit, it));
        return switch (kind) {
            case APP_PASSWORD -> appPasswords(visit).stream();
            case FILTER ->
                    visit.may(ListRules.class)
                            ? Stream.concat(absence(visit).stream(), filters(visit).stream())
                            : Stream.empty();
            case IDENTITY -> byId;
            case SENDER ->
                    Stream.concat(byId, listed.senders().stream().map(it -> sender(visit, it)));
            case SHARE -> Stream.concat(byId, sharesByName(listed).map(it -> share(visit, it)));
            case SUPPORT_CONSENT -> consent(visit).stream();
            case SECOND_FACTOR -> secondFactor(visit).stream();
            case DELEGATION -> Delegations.of(visit).stream();
        };
    }

    private static AccessSetting kindOf(KeyedRight right) {
        if (right.field().isPresent()) {
            return AccessSetting.IDENTITY;
        }
        return right.mailbox().isPresent() ? AccessSetting.SHARE : AccessSetting.SENDER;
    }

    /** Leaves out negative shares, which take rights away. */
    private static Stream<Share> sharesByName(ListShares.Listed listed) {
        return listed.given().stream().filter(it -> !it.negative() && !isRevokedById(it, listed));
    }

    /** Whether the share is also listed as a {@link KeyedRight}, and would appear twice. */
    private static boolean isRevokedById(Share share, ListShares.Listed listed) {
        boolean hasNoVisibleHolder =
                share.anyone() || share.with().value().endsWith(Access.HIDDEN.value());
        return hasNoVisibleHolder
                && listed.keyed().stream()
                        .anyMatch(it -> it.mailbox().equals(Optional.of(share.mailbox())));
    }

    private static Optional<Revocable> consent(Visit visit) {
        var withdrawal = new WithdrawConsent(visit.account());
        return visit.run(new ShowConsent(visit.account()))
                .until()
                .map(it -> visit.words().say("consent.given", it))
                .map(text -> new Revocable("consent", text, withdrawal, visit.isOwn()));
    }

    /** Only the user's own needs their password, which the form then has. */
    private static Optional<Revocable> secondFactor(Visit visit) {
        if (!visit.run(new ShowSecondFactor(visit.account())).codes()) {
            return Optional.empty();
        }
        var removal = new RemoveSecondFactor(visit.account(), visit.form().proof());
        return Optional.of(
                new Revocable(
                        "second-factor",
                        visit.words().say("lock-out.second-factor"),
                        removal,
                        visit.may(RemoveSecondFactor.class)));
    }

    /** Whether the user must give their password for it. */
    public boolean needsProof() {
        return revocation instanceof RemoveSecondFactor;
    }

    /** The text by which a screen reader distinguishes its button from the others. */
    public Optional<String> about(Words words) {
        return switch (revocation) {
            case ChangeSender it -> Optional.of(it.user().value());
            case ShareMailbox it ->
                    Optional.of(words.plain(it.mailbox()) + ", " + it.with().value());
            default -> Optional.empty();
        };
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

    /** The vacation reply: an intruder can use it to direct senders' mail or payments elsewhere. */
    static Optional<Revocable> absence(Visit visit) {
        var off = SetAbsence.off(visit.account());
        return Optional.of(visit.run(new ShowAbsence(visit.account())))
                .filter(Absence::on)
                .map(it -> it.text() + it.html().map(html -> " / HTML: " + html).orElse(""))
                .map(it -> visit.words().say("lock-out.absence", it.replaceAll("\\s+", " ")))
                .map(text -> new Revocable("absence", text, off, visit.may(SetAbsence.class)));
    }

    /**
     * Lists every rule, because even one that only files or marks mail can hide it from the user.
     */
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
        boolean hasMoreThanRules =
                filters.ownScript().isPresent()
                        || (filters.edited() && filters.running())
                        || !filters.otherForwards().isEmpty();
        if (hasMoreThanRules) {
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
                ShareMailbox.removal(visit.account(), it.mailbox(), it.with()),
                visit.may(ShareMailbox.class));
    }

    private static Revocable revokedById(Visit visit, KeyedRight right) {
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
                ChangeSender.removal(visit.account(), user),
                visit.may(ChangeSender.class));
    }
}
