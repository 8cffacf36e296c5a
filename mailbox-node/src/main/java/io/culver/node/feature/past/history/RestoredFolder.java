package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.MailboxName;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.SpecialUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates a mailbox that comes back, with its final rights, in one commit. It is shared like its
 * parent, but nobody may read there who could not before.
 *
 * @param before the rights of the deleted mailbox
 */
record RestoredFolder(MailboxName name, Optional<SpecialUse> use, AccessControlList before) {
    /** The rights that it will have below a parent with this list. */
    AccessControlList listBelow(AccessControlList inherited) {
        AccessControlList list = AccessControlList.NONE;
        for (Request.SetAcl it : rights(inherited.entries())) {
            Rights rights = it.change().applyTo(list.rightsIn(it.identifier(), it.isNegative()));
            list = list.with(new AclEntry(it.identifier(), it.isNegative(), rights));
        }
        return list;
    }

    /** Does nothing if the mailbox exists. */
    void create(AccountOwner owner) {
        List<Request> rest = new ArrayList<>();
        owner.executeTogether(
                "restore folder",
                commit -> {
                    rest.clear();
                    if (commit.state().mailbox(name).isEmpty()) {
                        rest.addAll(create(commit));
                    }
                });
        rest.forEach(it -> owner.executeAll(List.of(it)));
    }

    /** Returns the requests that did not fit. */
    private List<Request> create(OpenCommit commit) {
        List<AclEntry> inherited =
                Stream.iterate(
                                name.parent(),
                                Optional::isPresent,
                                it -> it.flatMap(MailboxName::parent))
                        .flatMap(it -> it.flatMap(commit.state()::mailbox).stream())
                        .findFirst()
                        .map(it -> it.acl().entries())
                        .orElse(List.of());
        List<Request> rights = List.copyOf(rights(inherited));

        try {
            commit.atomically(() -> createWith(rights, commit));
            return List.of();
        } catch (OpenCommit.Full _) {
            createPrivate(commit);
            return rights;
        }
    }

    private void createWith(List<Request> rights, OpenCommit commit) {
        commit.add(new Request.CreateMailbox(name, use));
        rights.forEach(commit::add);
        commit.add(new Request.Subscribe(name));
    }

    /**
     * A mailbox at the top inherits nothing. So an interruption leaves too few rights, never too
     * many.
     */
    private void createPrivate(OpenCommit commit) {
        var top = new MailboxName("restoring-" + commit.hash().value());
        commit.add(new Request.CreateMailbox(top, use));
        commit.add(new Request.RenameMailbox(top, name));
    }

    /** Negative rights come first. */
    private List<Request.SetAcl> rights(List<AclEntry> inherited) {
        if (inherited.isEmpty()) {
            return List.of();
        }
        List<Request.SetAcl> requests = new ArrayList<>();
        Stream.concat(inherited.stream(), before.entries().stream())
                .filter(AclEntry::isNegative)
                .forEach(it -> requests.add(set(it, new RightsChange.Add(it.rights()))));
        for (AclEntry it : inherited) {
            if (!it.isNegative()) {
                Rights lost = it.rights().minus(before.rightsIn(it.identifier(), false));
                requests.add(set(it, new RightsChange.Replace(it.rights().minus(lost))));
            }
        }
        return List.copyOf(requests);
    }

    private Request.SetAcl set(AclEntry entry, RightsChange change) {
        return new Request.SetAcl(name, entry.identifier(), entry.isNegative(), change);
    }
}
