package io.culver.node.admin.cluster;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TakeOver;
import io.culver.node.frame.api.WrongUsage;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreNotes;
import io.culver.storage.Succession;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Changes nothing if the store was not restored, or is adopted. Fails with {@code CANNOT} while
 * nodes serve the former keyspace.
 */
@Description(
        name = "cluster adopt",
        audit = "adopt-store",
        right = Right.SYSTEM,
        atStandby = true,
        takesLong = true,
        text = {
            "Declares a restored backup the original: logins, deliveries, webhooks, spam filter and waiting tasks continue.",
            "First it repeats the revocations, erasures and legal holds that it finds in the former store or a later backup. Credentials that differ there are locked.",
            "Stop the former installation first: its store then takes no more mail."
        })
public record AdoptStore(
        @Argument(
                        option = "--stop-former",
                        text =
                                "Stops the nodes that still use the former store. Not for a rehearsal.")
                boolean stopFormer,
        @Argument(
                        option = "--rehearsal",
                        text =
                                "Only opens the copy for logins and deliveries. It stays a copy, which changes nothing outside itself.")
                boolean rehearsal,
        @Argument(option = "--preview", text = "Only shows what it would take over.")
                boolean preview,
        @Argument(
                        option = "--from",
                        label = "PLACE",
                        text =
                                "Also reads this later store or backup, or those in this directory. With Cassandra: a keyspace, or the configuration file of another cluster.")
                List<String> from,
        @Argument(
                        option = "--take-credentials",
                        text =
                                "Takes later passwords, app passwords, second factors and tokens, which may be an intruder's. Also works in the week after the adoption.")
                boolean takeCredentials,
        @Argument(
                        option = "--except",
                        label = "NAME",
                        text = "An account or administrator whose credentials stay locked.")
                List<LoginName> except,
        @Argument(
                        option = "--as-backed-up",
                        text =
                                "Takes over only legal holds: revoked access works again, and erased accounts return.")
                boolean asBackedUp)
        implements Operation.WithProgress<ClusterTopic, AdoptStore.Adopted> {
    /** 'hold list' has the others. */
    private static final int LISTED = 1_000;

    public AdoptStore {
        if (stopFormer && rehearsal) {
            throw new WrongUsage("A rehearsal stops nothing: leave out --stop-former");
        }
        if (takeCredentials ? asBackedUp : !except.isEmpty()) {
            throw new WrongUsage(
                    "--take-credentials is needed for --except, and does not go with --as-backed-up");
        }
    }

    public AdoptStore() {
        this(false, false, false, List.of(), false, List.of(), false);
    }

    /**
     * The outcome.
     *
     * @param sweepsFrom when the store begins to delete expired mail again
     * @param matters the first 1,000 with legal holds; none unless the caller is an officer
     * @param former the store that this one was restored from, if this call has found it
     * @param takenOver absent if no later record was sought
     */
    public record Adopted(
            boolean wasCopy,
            Optional<Instant> sweepsFrom,
            List<KeptMatter> matters,
            Optional<FormerStore> former,
            Optional<TakeOver.Result> takenOver) {}

    /**
     * A keyspace or directory.
     *
     * @param isRetired whether it takes no more mail
     */
    public record FormerStore(String place, boolean isRetired) {}

    /** A matter, and the number of its accounts. */
    public record KeptMatter(MatterName matter, long accounts) {}

    @Override
    public Adopted run(Call<ClusterTopic> on, Consumer<Adopted> progress) {
        StoreCopy copy = on.topic().copy();
        boolean wasCopy = copy.since().isPresent();
        Optional<TakeOver.Order> order = order(on);
        boolean adopts = !rehearsal && !preview;
        // The former store of a standby's copy may be the primary.
        Optional<FormerStore> former =
                adopts && !copy.isHeld() ? retireFormer(on.topic()) : Optional.empty();
        var working = new Adopted(wasCopy, Optional.empty(), List.of(), former, Optional.empty());
        Optional<TakeOver.Result> takenOver =
                order.map(it ->
                        on.topic().takeOver().run(it, on.caller(), () -> progress.accept(working)));
        if (adopts && wasCopy) {
            copy.declareOriginal();
        } else if (!preview) {
            copy.openForRehearsal();
        }
        boolean isOfficer = on.caller().rights().contains(Right.HOLDS);
        return new Adopted(
                wasCopy,
                copy.sweepsFrom(),
                isOfficer ? matters(on.topic().holds()) : List.of(),
                former,
                takenOver);
    }

    /**
     * After the adoption, a take-over would undo what was decided here since, so it needs an
     * option. A standby follows its primary.
     */
    private Optional<TakeOver.Order> order(Call<ClusterTopic> on) {
        StoreCopy copy = on.topic().copy();
        boolean isAsked = takeCredentials || !from.isEmpty();
        if (isAsked && !on.caller().isOperator()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "Only a command on the store's machines takes over from other stores");
        }
        if (isAsked && (copy.isHeld() || !copy.mayLackHolds())) {
            throw new MailException(
                    MailError.CANNOT,
                    "Only a primary takes over from later records, until a week after its restore was adopted");
        }
        boolean isCopy = copy.since().isPresent();
        if (copy.isHeld() || !(isCopy || isAsked)) {
            return Optional.empty();
        }
        TakeOver.Scope scope =
                takeCredentials && !isCopy ? TakeOver.Scope.CREDENTIALS : TakeOver.Scope.ALL;
        Set<LoginName> excepted = new HashSet<>(except);
        for (LoginName name : except) {
            on.directory().find(name).ifPresent(it -> excepted.addAll(it.names()));
        }
        return Optional.of(
                new TakeOver.Order(
                        asBackedUp ? TakeOver.Scope.HOLDS : scope,
                        from,
                        it -> takeCredentials && !excepted.contains(it),
                        preview));
    }

    /**
     * A node of a cluster is easily forgotten. A second process on this machine is not, as it keeps
     * the ports on which mail arrives: beside it, this store is a rehearsal.
     */
    private Optional<FormerStore> retireFormer(ClusterTopic topic) {
        Optional<Succession.Former> former = topic.succession().retireFormer(stopFormer);
        if (former.filter(it -> it.use() == StoreNotes.Use.SERVED).isPresent()
                && topic.layout().get().kind() == StoreLayout.Kind.CASSANDRA) {
            throw new MailException(
                    MailError.CANNOT,
                    "Mailbox nodes still use the former keyspace %s, and mail that they take would be lost: stop them, or add --stop-former. For a rehearsal, add --rehearsal"
                            .formatted(former.get().place()));
        }
        return former.map(it -> new FormerStore(it.place(), it.isRetired()));
    }

    private static List<KeptMatter> matters(HoldStore holds) {
        return holds.matters().stream()
                .limit(LISTED)
                .map(it -> new KeptMatter(it.name(), holds.accounts(it).size()))
                .toList();
    }

    @Override
    public void print(Adopted result, Output out) {
        result.takenOver().ifPresent(it -> it.print(out));
        if (preview) {
            out.line("this is a preview: nothing was changed");
            return;
        }
        if (result.takenOver().filter(it -> it.count() > 0).isPresent()
                && !takeCredentials
                && !asBackedUp) {
            out.note(
                    "to unlock credentials, set new ones; or, unless the later ones are an intruder's, run 'culver cluster adopt --take-credentials'");
        }
        if (rehearsal && result.wasCopy()) {
            out.line("this copy is open for a rehearsal");
            return;
        }
        out.line(
                "%s",
                result.wasCopy()
                        ? "this store is the original now"
                        : "this store is not marked as a copy: it is the original, or adopted already; only if you have restored it from a snapshot or from a backup of 0.3 or earlier, run 'culver account resync --all'");
        if (result.former().isPresent()) {
            out.line(
                    result.former().get().isRetired()
                            ? "the former store %s takes no more mail"
                            : "the former store %s may still be in use; unless this is a rehearsal, repeat the command with --stop-former",
                    result.former().get().place());
        }
        if (result.wasCopy()) {
            out.note(
                    "accounts that are younger than the backup are missing: see 'culver recipient waiting'");
        }
        for (KeptMatter it : result.matters()) {
            out.line("accounts under legal hold for %s: %d", it.matter(), it.accounts());
        }
        if (result.sweepsFrom().isPresent()) {
            out.line(
                    "nothing is swept until %s: by then, place again each legal hold that 'culver hold list' lacks, or whose release you had cancelled",
                    result.sweepsFrom().get().truncatedTo(ChronoUnit.SECONDS));
        }
    }
}
