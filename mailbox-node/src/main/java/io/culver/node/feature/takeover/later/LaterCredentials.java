package io.culver.node.feature.takeover.later;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.ExtraCredential.ActsForOthers;
import io.culver.accounts.access.ExtraCredential.App;
import io.culver.accounts.access.ExtraCredential.ScramKeys;
import io.culver.accounts.access.ExtraCredential.SecondFactor;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.Octets;
import io.culver.model.login.Identity;
import io.culver.node.frame.api.Repetition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The password and the other credentials in a later record of an account. What was revoked is
 * revoked again. What differs is locked, as the later value may be an intruder's.
 */
public record LaterCredentials(PasswordHash hash, List<ExtraCredential> others) {

    /**
     * Where the changes go.
     *
     * @param password stores a hash
     * @param retiring notes a password that the user must not choose again
     * @param ending ends the sessions of a credential
     */
    public record Target(
            DirectoryEntry entry,
            CredentialRepository credentials,
            Consumer<PasswordHash> password,
            Consumer<PasswordHash> retiring,
            Consumer<String> ending) {
        private void replacePassword(PasswordHash next) {
            retiring.accept(entry.hash());
            password.accept(next);
        }

        private void put(ExtraCredential credential) {
            credentials.put(entry.account(), credential);
        }

        private void delete(ExtraCredential credential) {
            var _ = credentials.delete(entry.account(), credential.id());
            ending.accept(credential.id());
        }

        private void require(SecondFactor factor) {
            put(factor);
            ending.accept(Identity.PASSWORD);
        }
    }

    /**
     * Changes nothing yet.
     *
     * @param isConfirmed whether the operator wants the later credentials
     */
    public List<Repetition> repeatIn(Target target, boolean isConfirmed) {
        List<ExtraCredential> own = target.credentials().list(target.entry().account());
        List<Repetition> all = new ArrayList<>();
        password(target, isConfirmed).ifPresent(all::add);
        find(others, SecondFactor.class)
                .flatMap(it -> secondFactor(target, find(own, SecondFactor.class), it, isConfirmed))
                .ifPresent(all::add);
        for (App it : appsOnlyIn(own, others)) {
            all.add(Repetition.revoking(words(it) + " is revoked", () -> target.delete(it)));
        }
        for (App it : appsOnlyIn(others, own)) {
            all.add(
                    isConfirmed
                            ? Repetition.granting(words(it) + " is taken", () -> target.put(it))
                            : Repetition.noting(words(it) + " is later, and is not taken"));
        }
        find(own, ActsForOthers.class)
                .filter(_ -> find(others, ActsForOthers.class).isEmpty())
                .ifPresent(it ->
                        all.add(
                                Repetition.revoking(
                                        "acts-for-others is off", () -> target.delete(it))));
        return all;
    }

    /**
     * Whether an account's password is locked, or is this one. Otherwise it was set after the
     * restore.
     */
    public boolean mayReplace(PasswordHash own) {
        return own.equals(PasswordHash.LOCKED) || isSamePassword(own);
    }

    /** A hash keeps its mark when a login raises its cost. */
    private boolean isSamePassword(PasswordHash own) {
        String mark = Passwords.markOf(own);
        return own.equals(hash) || (!mark.isEmpty() && mark.equals(Passwords.markOf(hash)));
    }

    private Optional<Repetition> password(Target target, boolean isConfirmed) {
        if (isSamePassword(target.entry().hash())) {
            return Optional.empty();
        }
        if (!isConfirmed) {
            Runnable lock =
                    () -> {
                        target.retiring().accept(hash);
                        target.replacePassword(PasswordHash.LOCKED);
                    };
            return Optional.of(Repetition.revoking("the password differs, and is locked", lock));
        }
        Runnable take =
                () -> {
                    find(others, ScramKeys.class).ifPresent(target::put);
                    target.replacePassword(hash);
                };
        return Optional.of(Repetition.granting("the later password is taken", take));
    }

    /** One that was removed since stays, as its removal would give access. */
    private static Optional<Repetition> secondFactor(
            Target target, Optional<SecondFactor> own, SecondFactor later, boolean isConfirmed) {
        Optional<SecondFactor> same = own.filter(it -> it.seed().equals(later.seed()));
        if (same.isPresent()) {
            SecondFactor rest = same.get().within(later);
            return Optional.of(
                            Repetition.revoking(
                                    "used or replaced recovery codes are revoked",
                                    () -> target.put(rest)))
                    .filter(_ -> !rest.recoveryCodes().equals(same.get().recoveryCodes()));
        }
        if (isConfirmed || later.seed().size() == 0) {
            boolean isOwnChoice = own.filter(it -> it.seed().size() > 0).isPresent();
            return Optional.of(
                    new Repetition(
                            "the later second factor is taken",
                            () -> target.require(later),
                            isConfirmed && !isOwnChoice));
        }
        // Without a seed, no code is right, and the password alone is refused.
        var locked = new SecondFactor(Octets.EMPTY, 0, List.of());
        return Optional.of(
                Repetition.revoking(
                        "the second factor differs, and is locked", () -> target.require(locked)));
    }

    private static <T extends ExtraCredential> Optional<T> find(
            List<ExtraCredential> all, Class<T> kind) {
        return CredentialRepository.all(all, kind).stream().findAny();
    }

    private static List<App> appsOnlyIn(List<ExtraCredential> one, List<ExtraCredential> other) {
        return CredentialRepository.all(one, App.class).stream()
                .filter(app -> other.stream().noneMatch(it -> it.id().equals(app.id())))
                .toList();
    }

    private static String words(App app) {
        return "the app password '" + app.description().terms().name() + "'";
    }
}
