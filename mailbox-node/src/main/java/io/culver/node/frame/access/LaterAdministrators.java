package io.culver.node.frame.access;

import io.culver.accounts.store.Registry;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Repeats in a restored store what has happened to its administrators since the backup. */
public record LaterAdministrators(AccessTopic access) {

    public List<Administrator> all() {
        List<Administrator> all = new ArrayList<>();
        List<Administrator> page = access.administrators().list("", Paged.MOST);
        while (!page.isEmpty()) {
            all.addAll(page);
            page = access.administrators().list(page.getLast().name().value(), Paged.MOST);
        }
        return all;
    }

    /** The same administrator in the registry of another store. */
    public static Optional<Administrator> find(Registry other, Administrator own) {
        return new Table<>(other, AccessSections.ADMINISTRATORS.at(), Administrator.class)
                .find(own.name().value())
                .filter(it -> it.id().equals(own.id()));
    }

    /**
     * Rights never grow under one id, so the later row is taken, but for its token and a later end.
     *
     * @param isConfirmed whether the operator wants these, too
     */
    public List<Repetition> against(
            Administrator own, Optional<Administrator> later, boolean isConfirmed) {
        if (later.isEmpty()) {
            return List.of(
                    Repetition.revoking("is removed", () -> access.dismissals().remove(own)));
        }
        Administrator there = later.get();
        boolean isSameToken = there.tokenHash().equals(own.tokenHash());
        if (isConfirmed && !isSameToken) {
            return List.of(
                    new Repetition(
                            "the later token is taken",
                            () -> store(own, there),
                            own.tokenHash().equals(Administrator.NO_TOKEN)));
        }
        Optional<Instant> end =
                Stream.concat(own.expires().stream(), there.expires().stream())
                        .min(Comparator.naturalOrder());
        Administrator next =
                there.with(isSameToken ? own.tokenHash() : Administrator.NO_TOKEN, end);
        String text =
                isSameToken
                        ? "the rights are those of the later record"
                        : "the token differs, and is locked";
        return next.equals(own)
                ? List.of()
                : List.of(Repetition.revoking(text, () -> store(own, next)));
    }

    private void store(Administrator own, Administrator next) {
        access.administrators().change(own, _ -> Optional.of(next));
    }
}
