package io.culver.node.feature.standby.primary;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountSnapshot;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.model.Secret;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.standby.store.ChangeList;
import io.culver.node.feature.standby.store.KnownSite;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.frame.record.AccountRecord;
import io.culver.runtime.Parallel;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Answers one caller of the port. A call of the standby writes no mail.
 *
 * @param contents also reads what is in a bucket
 * @param release the {@link Release#number} of the caller
 */
public record ServedPrimary(
        SiteRecords records,
        ShippedContents contents,
        PrimaryCommands commands,
        StoreCopy copy,
        LongSupplier lastGap,
        Semaphore snapshots,
        Clock clock,
        String token,
        int release)
        implements Primary {
    public ServedPrimary as(String otherToken, int otherRelease) {
        return new ServedPrimary(
                records,
                contents,
                commands,
                copy,
                lastGap,
                snapshots,
                clock,
                otherToken,
                otherRelease);
    }

    private SiteStore here() {
        return records.here();
    }

    private boolean isStandbyOf(Site site) {
        return site.standby()
                .flatMap(Site.Standby::token)
                .filter(hash -> isHashOf(token, hash))
                .isPresent();
    }

    private static boolean isHashOf(String secret, String hash) {
        return Secret.of(hash).equals(Secret.of(Invitation.hash(secret)));
    }

    /**
     * Fails with a {@link LinkFailure} unless the caller is this site's standby, and the store is
     * no copy.
     */
    private Site checked(Site site) {
        if (!isStandbyOf(site)) {
            throw new LinkFailure(
                    "The other site does not have this standby: it was removed or invited anew");
        }
        requireOriginal();
        return site;
    }

    /**
     * Reads the role before it refuses, as the standby may just have joined through another node.
     */
    @CanIgnoreReturnValue
    private Site checked() {
        Site recent = here().site().recent();
        return checked(isStandbyOf(recent) ? recent : here().site().current());
    }

    /** An older standby could not read the chunks that it gets. */
    private void requireRecentCaller() {
        if (release < Release.OLDEST_NEIGHBOUR.number()) {
            throw new LinkFailure(
                    "The primary needs a standby of version %s or later: upgrade the standby"
                            .formatted(Release.OLDEST_NEIGHBOUR));
        }
    }

    private void requireOriginal() {
        if (copy.since().isPresent()) {
            throw new LinkFailure(
                    "The other site was restored from a backup, and waits for 'culver cluster adopt'");
        }
    }

    @Override
    public Primary.State steer(Primary.Action action, String argument) {
        KnownSite site = here().site();
        // Checked first, as even a refused update makes this node doubt the role.
        var _ = action == Primary.Action.JOIN ? joined(site.current(), argument) : checked();
        return state(
                switch (action) {
                    case STATE -> called(checked(site.current()));
                    case JOIN -> site.update(it -> joined(it, argument));
                    case HAND_OVER -> site.update(it -> handedOver(checked(it), argument));
                    case FENCE -> {
                        here().formers().note();
                        yield called(
                                site.update(it -> fenced(checked(it), Integer.parseInt(argument))));
                    }
                    case SETTLE -> {
                        Site fenced = requireFenced(site.current());
                        commands.settle();
                        yield fenced;
                    }
                    case RESCUED ->
                            site.update(it -> requireFenced(checked(it)).with(SiteRole.RESCUED));
                });
    }

    /** A replaced site refuses a forced promotion while its successor calls. */
    private Site called(Site site) {
        if (site.role().isReplaced()) {
            here().rows().setLastCall(clock.instant());
        }
        return site;
    }

    @Override
    public List<FormerPrimary> formerPrimaries(Optional<String> standby, List<FormerPrimary> due) {
        if (checked().serves() && standby.isPresent()) {
            commands.learnFromStandby(standby.get(), due);
        }
        return here().formers().all();
    }

    private Site joined(Site site, String secret) {
        Optional<Site.Standby> matching =
                site.standby().filter(standby -> isHashOf(secret, standby.invitation()));
        if (matching.isEmpty()) {
            throw new LinkFailure(
                    "The invitation was revoked or replaced: run 'culver site add' at the primary again");
        }
        Site.Standby invited = matching.get();
        requireOriginal();
        requireRecentCaller();
        if (invited.token().isPresent() && !isStandbyOf(site)) {
            throw new LinkFailure("The invitation was used by another standby");
        }
        return site.withStandby(
                Optional.of(
                        new Site.Standby(
                                invited.name(),
                                invited.added(),
                                invited.invitation(),
                                Optional.of(Invitation.hash(token)))));
    }

    private static Site handedOver(Site site, String demotion) {
        if (!Set.of(SiteRole.DEMOTED, SiteRole.HANDED_OVER).contains(site.role())
                || !site.demotion().equals(Optional.of(demotion))) {
            throw new MailException(MailError.CANNOT, "The demotion of the primary was cancelled");
        }
        return site.with(SiteRole.HANDED_OVER);
    }

    /** Two sites that were promoted without knowing of each other can have the same term. */
    private static Site fenced(Site site, int term) {
        return term > site.term() || (term == site.term() && !site.role().isFenced())
                ? site.with(SiteRole.FENCED, Optional.empty()).in(site.installation(), term)
                : site;
    }

    private static Site requireFenced(Site site) {
        return site.require("only a fenced site can be rescued", SiteRole.FENCED, SiteRole.RESCUED);
    }

    private Primary.State state(Site site) {
        return new Primary.State(
                site.role(),
                site.term(),
                site.demotion(),
                clock.instant(),
                Release.latest().number(),
                here().rows().secrets().keys().seal(Octets.EMPTY, new byte[0]),
                here().suspension().isOn(),
                here().isEncrypted(),
                here().plain().marks().release().number(),
                lastGap.getAsLong());
    }

    @Override
    public Primary.Changes changes(Set<Integer> parts) {
        Primary.State state = state(checked(here().site().current()));
        requireRecentCaller();
        ChangeList.Listing listed = here().changes().read(parts);
        // Read last: if another caller has confirmed something meanwhile, this one learns of it.
        return new Primary.Changes(
                state, here().rows().standbyReport().passes(), listed.pending(), listed.isWhole());
    }

    @Override
    public void confirm(Primary.Confirmation pass) {
        checked();
        Instant now = clock.instant();
        List<String> passes =
                here().rows()
                        .updateStandbyReport(before -> reportAfter(pass, before, now))
                        .passes();
        List<Primary.Pending> accepted =
                pass.stored().stream()
                        .filter(change -> passes.get(change.key().part()).equals(pass.pass()))
                        .toList();
        here().changes().confirm(accepted);
    }

    /** A part keeps its value if another pass has confirmed it since this one began. */
    private static SiteRows.StandbyReport reportAfter(
            Primary.Confirmation pass, SiteRows.StandbyReport before, Instant now) {
        List<String> passes = new ArrayList<>(before.passes());
        pass.seen()
                .forEach((part, seen) -> {
                    if (passes.get(part).equals(seen)) {
                        passes.set(part, pass.pass());
                    }
                });
        return new SiteRows.StandbyReport(
                passes,
                now,
                pass.lag().map(now::minus),
                pass.leftOut(),
                true,
                pass.isEncrypted(),
                Optional.of(pass.mark()));
    }

    /**
     * Reads the record before the head. A deletion closes the log first, so a record that it has
     * begun to erase is never sent.
     */
    @Override
    public Primary.Account account(AccountId account, Optional<EntryId> known, boolean withRecord) {
        Site site = checked();
        var _ = here().numbers().tryToSkip(account);
        Optional<AccountRecord> read = withRecord ? records.kept(account) : Optional.empty();
        Optional<Head> first = here().guarded().accountLog().head(account);
        Optional<ShippedLog.Page> page =
                first.flatMap(
                        head -> known.map(it -> records.owners().shipped(account).after(head, it)));
        Optional<Head> head = page.map(ShippedLog.Page::head).or(() -> first);
        boolean isDeleted = SiteRecords.standing(head) == Primary.Standing.DELETED;
        Optional<AccountRecord> record =
                read.filter(it -> head.isPresent() && it.deleted().isPresent() == isDeleted);
        return new Primary.Account(
                withRecord && record.isEmpty() && !isDeleted
                        ? Primary.Standing.ARRIVING
                        : SiteRecords.standing(head),
                head.map(it -> new EntryId(it.seq(), it.predecessor(account))),
                page.map(ShippedLog.Page::relation).orElse(ShippedLog.Relation.CONTINUES),
                page.map(it -> fitting(it.entries())).orElse(List.of()),
                record,
                isDeleted ? Unsent.NOTHING : records.unsent(account),
                head.isPresent() && isRescued(site, account, head.get()),
                withRecord && records.owners().guard().keeps(account));
    }

    @Override
    public Map<AccountId, Primary.Fetched> accounts(List<Primary.Wanted> wanted) {
        checked();
        return ServedBatch.read(this, wanted);
    }

    private boolean isRescued(Site site, AccountId account, Head head) {
        return site.role().isFenced() && here().rows().isRescued(account, endOf(head, site.term()));
    }

    private static SiteRows.LogEnd endOf(Head head, int term) {
        return new SiteRows.LogEnd(term, head.seq().value());
    }

    /** The first entries, up to the one that fills a response. */
    private static List<Octets> fitting(List<Octets> entries) {
        int count = 0;
        for (long octets = 0;
                count < entries.size() && octets < MailboxLimits.RESPONSE_OCTETS;
                count++) {
            octets += entries.get(count).size();
        }
        return entries.subList(0, count);
    }

    @Override
    public AccountSnapshot snapshot(AccountId account, boolean isLatest) {
        checked();
        ShippedLog log = records.owners().shipped(account);
        snapshots.acquireUninterruptibly();
        try {
            return log.snapshot(
                    isLatest
                            ? records.owners().wholeState(account).readAny().state()
                            : log.oldest());
        } finally {
            snapshots.release();
        }
    }

    @Override
    public void contents(
            AccountId account, List<EmailId> emails, Consumer<AccountPart.Content> out) {
        checked();
        contents.read(account, emails, out);
    }

    @Override
    public Optional<Octets> row(RecordKey key) {
        checked();
        return records.row(key);
    }

    @Override
    public void keys(List<DirectorySlice> slices, Consumer<List<RecordKey>> out) {
        checked();
        records.keys(slices, out);
    }

    @Override
    public List<Primary.Summary> compare(List<Primary.Summary> others) {
        checked();
        Function<Primary.Summary, Optional<Primary.Summary>> ifListed =
                it -> Optional.of(it).filter(this::differs).filter(this::list);
        return Parallel.map(SiteLimits.AT_ONCE, others, ifListed).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** A standby keeps deleted accounts and legal holds longer. */
    private boolean differs(Primary.Summary other) {
        Primary.Summary own = records.summary(other.key());
        if (other.key().isAccount() && own.digest().size() == 0) {
            return other.isLive();
        }
        return !own.equals(other)
                && (own.isLive()
                        || records.ofClosedLog(other.key()).filter(other::equals).isEmpty());
    }

    /** Lists it as changed. Returns false if it was listed before. */
    private boolean list(Primary.Summary differing) {
        boolean wasListed = here().changes().has(differing.key());
        here().changes().add(differing.key());
        return !wasListed;
    }

    @Override
    public Survey survey(List<RecordKey> keys) {
        checked();
        var groups = new Groups(here().plainAccounts());

        return new Survey(
                Parallel.map(
                        SiteLimits.AT_ONCE,
                        keys,
                        key -> Survey.Found.at(this, key, groups::recorded)),
                here().rows().standbyReport().time());
    }

    @Override
    public void markRescued(AccountId account) {
        int term = requireFenced(checked(here().site().current())).term();
        Optional<Head> head = here().plain().accountLog().head(account);
        here().rows().setRescued(account, head.map(last -> endOf(last, term)));
    }

    @Override
    public String toString() {
        return "primary";
    }
}
