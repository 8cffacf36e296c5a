package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Who could read mail when it left a mailbox, by the mailbox to which it returns. */
public final class FormerReaders {
    /** Each list, with the earliest time at which mail left under it. */
    private final Map<MailboxName, Map<AccessControlList, Instant>> lists = new HashMap<>();

    public void add(MailboxName home, AccessControlList then, Instant time) {
        lists.computeIfAbsent(home, _ -> new HashMap<>())
                .merge(then, time, (some, other) -> some.isBefore(other) ? some : other);
    }

    /**
     * Those who will read a mailbox, and maybe could not read all that returns to it. All of them
     * if its past is not known.
     */
    List<NewReaders.Reader> missingIn(
            MailboxName home, AccessControlList present, NewReaders rule) {
        Map<AccessControlList, Instant> former =
                lists.getOrDefault(home, Map.of(AccessControlList.NONE, Instant.MIN));
        boolean areAllNew = former.keySet().stream().anyMatch(it -> mayBeLifted(it, present));
        Predicate<AclEntry> isNew =
                reader ->
                        former.entrySet().stream()
                                .anyMatch(it -> isNew(reader, it.getKey(), it.getValue(), rule));
        return reading(present, false)
                .filter(it -> areAllNew || isNew.test(it))
                .map(it -> new NewReaders.Reader(home, it))
                .toList();
    }

    private static boolean isNew(
            AclEntry reader, AccessControlList then, Instant time, NewReaders rule) {
        return !then.rightsIn(reader.identifier(), false).contains(Right.READ)
                || (reader.identifier() instanceof AclIdentifier.Group(var group)
                        && rule.hasGrown().test(group, time));
    }

    /** Whoever was kept out then can be among any readers, also by leaving a denied group. */
    private static boolean mayBeLifted(AccessControlList then, AccessControlList now) {
        return reading(then, true)
                .map(AclEntry::identifier)
                .anyMatch(it ->
                        it instanceof AclIdentifier.Group
                                || !now.rightsIn(it, true).contains(Right.READ));
    }

    /** The list of a mailbox, or the one that it inherits if it is created. */
    static AccessControlList listOf(
            MailboxName name, Function<MailboxName, Optional<MailboxState>> mailboxes) {
        return mailboxes
                .apply(name)
                .map(MailboxState::acl)
                .or(() -> name.parent().map(it -> listOf(it, mailboxes)))
                .orElse(AccessControlList.NONE);
    }

    private static Stream<AclEntry> reading(AccessControlList list, boolean isNegative) {
        return list.entries().stream()
                .filter(it -> it.isNegative() == isNegative && it.rights().contains(Right.READ));
    }
}
