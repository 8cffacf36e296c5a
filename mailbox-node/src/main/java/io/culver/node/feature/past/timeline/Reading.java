package io.culver.node.feature.past.timeline;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.past.history.Authors;
import io.culver.node.feature.past.history.EmailSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One call's reading of the logs that make a user's timeline. Only one account is in memory at a
 * time, so a log is read again if a later one has the other half of a move. For one thread.
 */
public final class Reading {
    /**
     * An account whose log is read.
     *
     * @param owner absent for the user's own
     */
    public record Source(AccountId account, Optional<LoginName> owner, Actor actor) {}

    /** What the user may do in at least one mailbox of an account. */
    private record Allowed(boolean mayUse, boolean mayInsert) {}

    private final Timelines timelines;
    private final Source own;
    private final List<Source> shared;
    private final Lookalikes lookalikes;
    private final Map<Source, Allowed> allowed = new HashMap<>();
    private final Map<Source, Crossings> replays = new LinkedHashMap<>();
    private final Map<Source, Arrivals> arrivals = new LinkedHashMap<>();

    /** The accounts to which the user's moves are recognised, with their own. */
    private final List<Source> targets;

    Reading(Timelines timelines, AccountId user) {
        this.timelines = timelines;
        lookalikes = new Lookalikes(timelines.messages());
        own = new Source(user, Optional.empty(), new Actor.Owner());
        Groups.Sharing sharing = timelines.identifiers().sharing(user);
        var guest = new Actor.Guest(user, sharing.groups());
        shared =
                sharing.owners().stream()
                        .sorted(Comparator.comparing(it -> it.login().value()))
                        .map(it -> new Source(it.account(), Optional.of(it.login()), guest))
                        .toList();
        targets =
                Stream.concat(
                                Stream.of(own),
                                shared.stream().filter(this::isTarget).limit(TimelineLimits.OWNERS))
                        .toList();
    }

    public Source own() {
        return own;
    }

    /** In the order of their names. */
    public List<Source> shared() {
        return shared;
    }

    /** Whether the user may take changes back in any of its mailboxes. */
    public boolean isUsable(Source source) {
        return allowed(source).mayUse;
    }

    private boolean isTarget(Source source) {
        try {
            return allowed(source).mayInsert;
        } catch (MailException _) {
            return false; // mail that was moved there counts as deleted
        }
    }

    private Present present(AccountState state, Source source) {
        return new Present(
                state, timelines.identifiers().guests().in(source.account, state, source.actor));
    }

    private Allowed allowed(Source source) {
        return allowed.computeIfAbsent(
                source,
                _ -> {
                    var present =
                            present(
                                    timelines.owners().owner(source.account).currentOutline(),
                                    source);
                    return new Allowed(present.mayUseAny(), present.mayInsertAnywhere());
                });
    }

    /**
     * All rows of a log that the user may see. They are final unless {@link #outdated} names it.
     */
    public Found skim(Source source) {
        return replay(source, Bursts.Wanted.LIST);
    }

    /**
     * Reads the remaining logs to which mail may have gone, and returns those that must be read
     * again.
     */
    public List<Source> outdated() {
        List<Source> deleting =
                replays.entrySet().stream()
                        .filter(it -> it.getValue().hasDeletions())
                        .map(Map.Entry::getKey)
                        .toList();
        if (!deleting.isEmpty()) {
            targets.stream().filter(it -> !arrivals.containsKey(it)).forEach(this::readUploads);
        }
        return deleting.stream().filter(this::hasMissedMoves).toList();
    }

    private void readUploads(Source source) {
        try {
            var _ = skim(source);
        } catch (MailException _) {
            // Another account's failure must not keep the user from their own mail.
            arrivals.put(source, new Arrivals(source.account));
        }
    }

    private boolean hasMissedMoves(Source source) {
        return uploadsOutside(source).stream()
                .anyMatch(Objects.requireNonNull(replays.get(source))::hasMissed);
    }

    private List<Arrivals> uploadsOutside(Source source) {
        return arrivals.entrySet().stream()
                .filter(it -> !it.getKey().equals(source))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** All rows of a log that the user may see. */
    public Found all(Source source) {
        return read(source, () -> Bursts.Wanted.LIST);
    }

    /**
     * The bursts that an id names. Fails with {@code NO_SUCH_TARGET} if they are beyond the
     * retention, or never were; with {@code PERMISSION_DENIED} if a guest has no right to them.
     */
    public Found row(Source source, RowName name) {
        if (name instanceof RowRange range && range.undone().isPresent()) {
            return undosOf(source, range.undone().get());
        }
        return existing(read(source, () -> Bursts.Wanted.of(Selection.of(name))));
    }

    private Found undosOf(Source source, RowRange row) {
        List<Burst.Undo> undos =
                row(source, row).bursts().stream().flatMap(it -> it.undos.stream()).toList();
        Set<Long> entries = undos.stream().map(Burst.Undo::seq).collect(Collectors.toSet());
        Selection ofUndos = (at, _) -> entries.contains(at.seq().value());
        Found found = existing(read(source, () -> Bursts.Wanted.of(ofUndos)));
        // One entry can have undone several rows.
        EmailSet returned = EmailSet.union(undos, Burst.Undo::emails);
        for (Burst it : found.bursts()) {
            it.emails.removeAll(it.emails.minus(returned));
            it.open.removeAll(it.open.minus(returned));
        }
        return found;
    }

    private static Found existing(Found found) {
        if (found.bursts().isEmpty()) {
            throw new MailException(
                    MailError.NO_SUCH_TARGET,
                    "The history has no such row, or no longer keeps its mail");
        }
        return found;
    }

    /** Selections remember what they have seen, so each replay gets new ones. */
    Found read(Source source, Supplier<Bursts.Wanted> wanted) {
        Found found = replay(source, wanted.get());
        return outdated().contains(source) ? replay(source, wanted.get()) : found;
    }

    private Found replay(Source source, Bursts.Wanted wanted) {
        AccountOwner owner = timelines.owners().owner(source.account);
        var authors = new Authors(owner.currentOutline(), timelines.identifiers().groups());
        var bursts = new Bursts(owner.kept().since(), authors, wanted);
        Optional<AccountId> user = Optional.of(own.account).filter(_ -> targets.size() > 1);
        var crossings = new Crossings(source.account, user, uploadsOutside(source), lookalikes);
        var versions = new VersionNames(timelines.messages(), source.account);
        var detector =
                new Detector(
                        bursts, crossings, new Reuploads(source.account, lookalikes), versions);
        var present = present(owner.replay(Optional.empty(), detector), source);
        crossings.end();
        replays.put(source, crossings);
        if (targets.contains(source)
                && arrivals.putIfAbsent(source, crossings.arrivals()) == null) {
            crossings.arrivals().locate(present);
        }
        List<Burst> all = bursts.found();
        List<Burst> shown = all.stream().filter(present::shows).toList();
        if (!bursts.isList() && shown.isEmpty() && !all.isEmpty()) {
            throw Timelines.denied();
        }
        shown.forEach(present::narrow);
        return new Found(source.account, shown, present);
    }

    /** The other account to which a row has moved mail. */
    public Optional<Source> target(Row row) {
        return row.main()
                .key
                .abroad()
                .flatMap(abroad ->
                        targets.stream()
                                .filter(it -> it.account.equals(abroad.account()))
                                .findAny());
    }

    /** Where that account has the mail now. */
    public List<Present.Place> copies(Row row) {
        return target(row)
                .map(arrivals::get)
                .map(it -> it.places(row.main().copies))
                .orElse(List.of());
    }
}
