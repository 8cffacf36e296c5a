package io.culver.node.feature.transfer.move;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Drops the rights of an arriving account whose reach depends on the installation: here,
 * "everybody" and the groups are other people, and users have not brought their groups along.
 * Rights of single users name their accounts, and stay.
 */
final class ForeignRights {

    private final List<String> dropped = new ArrayList<>();

    /** Whether a credential may be stored. */
    boolean keeps(StoredCredential credential) {
        boolean isForOthers = credential.id().equals(ExtraCredential.ActsForOthers.ID);
        if (isForOthers) {
            dropped.addFirst("acts-for-others, which would open all accounts here");
        }
        return !isForOthers;
    }

    /** The requests that drop such rights on mailboxes. */
    List<Request> narrowing(AccountState state) {
        List<Request> requests = new ArrayList<>();
        state.mailboxes().stream()
                .sorted(Comparator.comparing(MailboxState::name))
                .forEach(it -> narrow(it, requests));
        return requests;
    }

    private void narrow(MailboxState mailbox, List<Request> requests) {
        List<AclEntry> entries = mailbox.acl().entries();
        Rights deniedToGroups =
                entries.stream()
                        .filter(it ->
                                it.isNegative() && it.identifier() instanceof AclIdentifier.Group)
                        .map(AclEntry::rights)
                        .reduce(Rights.NONE, Rights::plus);
        for (AclEntry it : entries) {
            boolean isOfUser = it.identifier() instanceof AclIdentifier.User;
            Rights lost =
                    isOfUser ? it.rights().minus(it.rights().minus(deniedToGroups)) : it.rights();
            if (!it.isNegative() && !lost.isEmpty()) {
                requests.add(
                        new Request.SetAcl(
                                mailbox.name(),
                                it.identifier(),
                                false,
                                new RightsChange.Remove(lost)));
                dropped.add(
                        "the rights %s of %s on %s%s"
                                .formatted(
                                        lost,
                                        it.identifier().name(),
                                        mailbox.name().value(),
                                        isOfUser ? ", which are denied to a group" : ""));
            }
        }
    }

    /** What was dropped, in words. */
    List<String> dropped() {
        return FirstLines.of(dropped, "rights on mailboxes");
    }
}
