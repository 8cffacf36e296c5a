package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Who could read mail when it left a mailbox, by the mailbox to which it returns. */
public final class FormerReaders {
    private final Map<MailboxName, Set<AccessControlList>> lists = new HashMap<>();

    public void add(MailboxName home, AccessControlList then) {
        lists.computeIfAbsent(home, _ -> new HashSet<>()).add(then);
    }

    /**
     * Those who can read a mailbox now, and maybe could not read all that returns to it. All of
     * them if its past is not known.
     */
    public List<AclEntry> missingIn(AccountState now, MailboxName home) {
        AccessControlList present = listOf(now, home);
        Set<AccessControlList> former = lists.getOrDefault(home, Set.of(AccessControlList.NONE));
        return reading(present, false)
                .filter(it -> former.stream().anyMatch(then -> isNew(it, then, present)))
                .toList();
    }

    /** Whoever was kept out then can be among any readers. */
    private static boolean isNew(AclEntry reader, AccessControlList then, AccessControlList now) {
        // Nothing records who was in a group at that time.
        return reader.identifier() instanceof AclIdentifier.Group
                || !then.rightsIn(reader.identifier(), false).contains(Right.READ)
                || reading(then, true)
                        .anyMatch(it -> !now.rightsIn(it.identifier(), true).contains(Right.READ));
    }

    /** A new mailbox inherits the list of its parent. */
    private static AccessControlList listOf(AccountState state, MailboxName name) {
        return state.mailbox(name)
                .map(MailboxState::acl)
                .or(() -> name.parent().map(it -> listOf(state, it)))
                .orElse(AccessControlList.NONE);
    }

    private static Stream<AclEntry> reading(AccessControlList list, boolean isNegative) {
        return list.entries().stream()
                .filter(it -> it.isNegative() == isNegative && it.rights().contains(Right.READ));
    }
}
