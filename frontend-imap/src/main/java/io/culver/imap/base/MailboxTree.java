package io.culver.imap.base;

import io.culver.imap.protocol.State;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Right;
import io.culver.model.SpecialUse;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An account's mailboxes in the order and hierarchy of their shown names. Levels without a mailbox
 * get entries, too, which LIST may show: those above subscribed names and mailboxes of other users,
 * and a prefix. RFC 9051 §6.3.9, §6.3.9.6
 */
public final class MailboxTree {
    private final NavigableMap<String, Node> byName = new TreeMap<>();
    private final NameForm form;

    /**
     * A name in the tree.
     *
     * @param name as the client sees it
     * @param listed empty for a level that is neither a mailbox nor subscribed
     */
    public record Node(String name, Optional<ListedMailbox> listed) {
        public boolean exists() {
            return listed.isPresent() && listed.get().id().isPresent();
        }

        boolean isSubscribed() {
            return listed.isPresent() && listed.get().isSubscribed();
        }

        public Optional<SpecialUse> use() {
            return listed.flatMap(ListedMailbox::use);
        }
    }

    public MailboxTree(List<ListedMailbox> mailboxes, NameForm form) {
        this.form = form;
        for (ListedMailbox mailbox : mailboxes) {
            var node = new Node(form.toShown(mailbox.name()), Optional.of(mailbox));
            // A subscription to the level of another user may have the name of their INBOX.
            byName.merge(node.name(), node, (first, second) -> first.exists() ? first : second);
        }
        List.copyOf(byName.keySet()).forEach(this::addMissingParents);
    }

    /**
     * The mailboxes that a session sees now. It may lack those that match no pattern, but knows
     * which of the others have children.
     */
    public static MailboxTree of(State.LoggedIn state, List<ListPattern> patterns) {
        return of(state, patterns, false);
    }

    /**
     * @param needsAllBelow whether the names below those that match are needed, too
     */
    static MailboxTree of(State.LoggedIn state, List<ListPattern> patterns, boolean needsAllBelow) {
        NameForm form = state.session().names();
        Predicate<MailboxName> isNeeded =
                root -> patterns.stream().anyMatch(it -> it.mayConcern(form.toShown(root)));
        return new MailboxTree(
                state.account()
                        .mailboxes(isNeeded, PatternBranches.of(patterns, form, needsAllBelow)),
                form);
    }

    private void addMissingParents(String name) {
        for (Optional<String> parent = form.parent(name);
                parent.isPresent();
                parent = form.parent(parent.get())) {
            byName.computeIfAbsent(parent.get(), it -> new Node(it, Optional.empty()));
        }
    }

    public Collection<Node> nodes() {
        return byName.values();
    }

    public Optional<Node> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** {@code child-mbox-flag}: whether the mailbox has children. RFC 9051 §7.3.1 */
    public String childAttribute(Node node) {
        return hasChildren(node) ? "\\HasChildren" : "\\HasNoChildren";
    }

    /**
     * Whether this is a level without a mailbox, or a mailbox that the user may not read. RFC 3501
     * §7.2.2
     */
    public boolean isNoselect(Node node) {
        return node.exists()
                ? !node.listed().orElseThrow().rights().contains(Right.READ)
                : hasChildren(node);
    }

    /** Whether there is a mailbox of which this name is a missing parent. RFC 9051 §6.3.9 */
    boolean isMissingParent(Node node) {
        return !node.exists() && hasChildren(node);
    }

    public boolean hasChildren(Node node) {
        String prefix = node.name() + form.separator();
        // A stream would count all names that follow.
        for (Node below : byName.tailMap(prefix).values()) {
            if (!below.name().startsWith(prefix)) {
                return false;
            }
            if (below.exists()) {
                return true;
            }
        }
        return false;
    }

    /** The names of all levels above those that match. */
    Set<String> ancestors(Predicate<Node> filter) {
        Set<String> ancestors = new HashSet<>();
        for (Node node : byName.values()) {
            if (filter.test(node)) {
                Optional<String> name = form.parent(node.name());
                while (name.isPresent() && ancestors.add(name.get())) {
                    name = form.parent(name.get());
                }
            }
        }
        return ancestors;
    }
}
