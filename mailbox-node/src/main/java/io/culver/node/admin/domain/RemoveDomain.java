package io.culver.node.admin.domain;

import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** Deletes no account. */
@Description(
        name = "domain remove",
        audit = "remove-domain",
        right = Right.SYSTEM,
        takesLong = true,
        text = {
            "Removes the standard quota, the limits, the brand, the audit lines and the webhooks of a domain. Its accounts stay.",
            "A domain without accounts is erased: it also loses its administrators, its support, its groups, and the addresses that other groups and accounts have in it."
        })
public record RemoveDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<DomainTopic, RemoveDomain.Removed> {
    /**
     * The outcome.
     *
     * @param existed false if there was no such domain
     * @param receivers those that were removed
     * @param administrators those who keep their rights in it
     * @param erased absent while the domain has accounts
     */
    public record Removed(
            boolean existed,
            List<String> receivers,
            List<LoginName> administrators,
            Optional<DomainErasure.Erased> erased) {}

    @Override
    public Removed run(Call<DomainTopic> on) {
        // First, or they would get the accounts and events of the domain's next owner.
        Optional<DomainErasure.Erased> erased = on.topic().erasure().run(domain);
        endSuspension(on.topic().suspended(), erased.isPresent());
        List<EventReceiver.Name> own = on.topic().events().removeAll(domain);
        on.topic().rows().erase(domain);
        return new Removed(
                on.topic().domains().remove(domain),
                own.stream().map(EventReceiver.Name::value).toList(),
                on.topic().administrators().namesOf(domain),
                erased);
    }

    /** No list would show the suspension any more, and it must not end by the way. */
    private void endSuspension(SuspendedDomains suspended, boolean isErased) {
        suspended.check();
        if (!suspended.contains(domain)) {
            return;
        }
        if (!isErased) {
            throw new MailException(
                    MailError.CANNOT,
                    "the domain is suspended: first resume it, or delete its accounts");
        }
        suspended.resume(domain);
    }

    @Override
    public void print(Removed result, Output out) {
        out.line(
                result.existed() ? "domain %s removed; its accounts stay" : "there is no domain %s",
                domain);
        result.receivers().forEach(it -> out.line("receiver %s removed", it));
        for (LoginName name : result.administrators()) {
            out.note(
                    "administrator "
                            + name
                            + " keeps the rights in this domain: see administrator remove");
        }
        result.erased().ifPresent(it -> print(it, out));
    }

    private static void print(DomainErasure.Erased erased, Output out) {
        out.note("it has no accounts, so all else that names it is erased");
        if (erased.aliases() > 0) {
            out.note(
                    "aliases removed from accounts of other domains: "
                            + erased.aliases()
                            + "; the audit log names each");
        }
        erased.dismissed().forEach(it -> out.line("administrator %s has lost the domain", it));
        if (erased.groupsHadUsers()) {
            out.note(
                    "the users of its groups are now in the group (unknown), so that negative rights still apply to them");
        }
        for (LoginName name : erased.deletedAccounts()) {
            out.note("only those with all domains can still undelete " + name + ": see site erase");
        }
    }
}
