package io.culver.mailbox.email;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.Attempt;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.NamespaceNames;
import io.culver.model.Octets;
import io.culver.model.SpecialUse;
import io.culver.model.email.MailboxEdit;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.ObjectIds;
import io.culver.model.email.SetError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, changes and destroys mailboxes by their ids, all or none. Several can swap names and
 * roles. RFC 8621 §2.5
 */
public final class MailboxEdits extends EmailPlan {
    private static final Logger log = LoggerFactory.getLogger(MailboxEdits.class);
    private static final AnnotationName SORT_ORDER =
            new AnnotationName("/private/vendor/culver/sort-order");
    private final List<MailboxEdit> edits;

    /** For renamed mailboxes, as far as they did not fit into the commit. */
    private final Deque<Request> subscriptions = new ArrayDeque<>();

    private Optional<MailboxId> created = Optional.empty();

    public MailboxEdits(Known known, List<MailboxEdit> edits) {
        super(known, ObjectChanges.Type.MAILBOX);
        this.edits = edits;
    }

    public Optional<MailboxId> created() {
        return created;
    }

    /** SETMETADATA can store any value. */
    static int sortOrder(MailboxState mailbox) {
        Octets value = mailbox.annotations().values().get(SORT_ORDER);
        try {
            return value == null ? 0 : Math.max(0, Integer.parseInt(value.ascii()));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    @Override
    public Result commit(AccountOwner owner, AccountUse use, Attempt attempt) {
        Result result = super.commit(owner, use, attempt);
        try {
            if (result.refused().isEmpty()) {
                subscriptions.stream()
                        .gather(Gatherers.windowFixed(MailboxLimits.COMMIT_ENTRIES))
                        .forEach(owner::executeAll);
            }
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("reason", failure.getMessage())
                    .log("Some renamed mailboxes have lost their subscriptions");
        }
        return result;
    }

    @Override
    Map<Long, SetError> decide(OpenCommit commit, EmailView view) {
        subscriptions.clear();
        if (commit.earlier().isPresent()) {
            created =
                    commit.earlier().get() instanceof Answer.Created it
                            ? Optional.of(it.mailbox())
                            : Optional.empty();
            return Map.of();
        }
        var editor = new Editor(commit, view.account(), view.use().actor());
        if (edits.size() > 1) {
            edits.forEach(editor::makeWay);
        }
        Map<MailboxId, Boolean> subscribed = new LinkedHashMap<>();
        for (MailboxEdit it : edits) {
            MailboxId id =
                    switch (it.kind()) {
                        case CREATE -> editor.create(it);
                        case UPDATE -> editor.update(it);
                        case DESTROY, DESTROY_WITH_EMAILS -> editor.destroy(it);
                    };
            created = Optional.of(id).filter(_ -> it.kind() == MailboxEdit.Kind.CREATE);
            it.isSubscribed().ifPresent(is -> subscribed.put(id, is));
        }
        if (editor.actor instanceof Actor.Owner) {
            subscribe(commit, view.account(), subscribed);
        }
        return Map.of();
    }

    /** IMAP subscribes to names, JMAP to mailboxes. */
    private void subscribe(
            OpenCommit commit, AccountState before, Map<MailboxId, Boolean> requested) {
        AccountState after = commit.state();
        Map<MailboxName, Boolean> names = new LinkedHashMap<>();
        requested.forEach((id, is) -> names.put(after.requireMailbox(id).name(), is));
        for (MailboxState it : before.mailboxes()) {
            after.mailbox(it.id())
                    .filter(now -> !now.name().equals(it.name()))
                    .ifPresent(
                            now -> names.putIfAbsent(now.name(), before.isSubscribed(it.name())));
            if (after.mailbox(it.name()).isEmpty()) {
                names.put(it.name(), false);
            }
        }
        names.forEach((name, is) ->
                subscriptions.add(
                        is ? new Request.Subscribe(name) : new Request.Unsubscribe(name)));
        try {
            for (; !subscriptions.isEmpty(); subscriptions.removeFirst()) {
                commit.add(subscriptions.getFirst());
            }
        } catch (OpenCommit.Full _) {
            // The rest follows in further commits.
        }
    }

    private record Editor(OpenCommit commit, AccountState before, Actor actor) {
        MailboxState find(MailboxEdit edit) {
            return edit.id()
                    .flatMap(it -> visible(commit.state(), actor, it))
                    .orElseThrow(SetError::notFound);
        }

        /** Gives up the name and the role that another mailbox may get. */
        void makeWay(MailboxEdit edit) {
            MailboxState it = find(edit);
            if (edit.role().isPresent()) {
                annotate(it.name(), AnnotationName.SPECIAL_USE, Optional.empty());
            }
            if (edit.name().isPresent() || edit.parent().isPresent()) {
                rename(
                        it,
                        below(
                                it.name().parent(),
                                ObjectIds.of(it.id()) + "-" + before.seq().value()));
            }
        }

        MailboxId create(MailboxEdit edit) {
            MailboxName name = below(edit.parent().flatMap(this::parent), edit.name().orElse(""));
            commit.add(new Request.CreateMailbox(personal(name), edit.role().flatMap(Editor::use)));
            edit.sortOrder().filter(it -> it != 0).ifPresent(it -> sort(name, it));
            return commit.state().requireMailbox(name).id();
        }

        MailboxId update(MailboxEdit edit) {
            MailboxState mailbox = find(edit);
            Optional<MailboxName> parent =
                    edit.parent().isPresent()
                            ? parent(edit.parent().get())
                            : mailbox.name().parent();
            MailboxName name = below(parent, edit.name().orElseGet(() -> originalLevel(mailbox)));
            rename(mailbox, name);
            edit.role().ifPresent(role -> setUse(name, use(role)));
            edit.sortOrder().ifPresent(order -> sort(name, order));
            return mailbox.id();
        }

        /** The last level of its name before the call: {@link #makeWay} may have replaced that. */
        private String originalLevel(MailboxState mailbox) {
            return before.requireMailbox(mailbox.id()).name().levels().getLast();
        }

        MailboxId destroy(MailboxEdit edit) {
            MailboxState it = find(edit);
            commit.add(new Request.DeleteMailbox(it.name()));
            if (edit.kind() == MailboxEdit.Kind.DESTROY
                    && it.messages().count() > it.messages().deleted()) {
                throw new SetError(
                        "mailboxHasEmail", "The mailbox has emails: set onDestroyRemoveEmails");
            }
            return it.id();
        }

        private void rename(MailboxState it, MailboxName name) {
            if (name.equals(it.name())) {
                return;
            }
            if (it.name().isInbox()) {
                throw SetError.forbidden("INBOX cannot be renamed or moved");
            }
            if (name.isBelow(it.name())) {
                throw SetError.invalid("parentId", "A mailbox cannot be moved below itself");
            }
            commit.add(new Request.RenameMailbox(it.name(), personal(name)));
        }

        /** SETMETADATA would take the use from the mailbox that has it. */
        private void setUse(MailboxName name, Optional<SpecialUse> use) {
            boolean isTaken =
                    use.isPresent()
                            && commit.state().mailboxes().stream()
                                    .anyMatch(
                                            it -> it.use().equals(use) && !it.name().equals(name));
            annotate(name, AnnotationName.SPECIAL_USE, use.map(SpecialUse::attribute));
            if (isTaken || name.isInbox()) {
                throw SetError.invalid(
                        "role", isTaken ? "Another mailbox has this role" : "INBOX keeps its role");
            }
        }

        private void sort(MailboxName name, int order) {
            annotate(
                    name,
                    SORT_ORDER,
                    Optional.of(order).filter(it -> it != 0).map(String::valueOf));
        }

        private void annotate(MailboxName mailbox, AnnotationName name, Optional<String> value) {
            Optional<Octets> octets = value.map(Octets::ofAscii);
            commit.add(new Request.SetMetadata(Optional.of(mailbox), Map.of(name, octets)));
        }

        /** Absent for the top level. */
        private Optional<MailboxName> parent(MailboxEdit.Parent parent) {
            return parent.id().map(this::parentName);
        }

        private MailboxName parentName(MailboxId id) {
            return visible(commit.state(), actor, id)
                    .orElseThrow(() -> SetError.invalid("parentId", "There is no such mailbox"))
                    .name();
        }

        /** The empty role is none. Unlike IMAP's attributes, roles must be in lower case. */
        private static Optional<SpecialUse> use(String role) {
            if (role.isEmpty()) {
                return Optional.empty();
            }
            Optional<SpecialUse> use = SpecialUse.parse("\\" + role);
            if (use.isEmpty() || use.get().isVirtual() || !role.matches("[a-z]+")) {
                throw SetError.invalid(
                        "role",
                        "A mailbox can get the roles archive, drafts, important, junk, sent and trash");
            }
            return use;
        }

        private static MailboxName personal(MailboxName name) {
            if (Set.of(NamespaceNames.STANDARD.otherUsers(), NamespaceNames.STANDARD.shared())
                    .contains(name.value())) {
                throw SetError.invalid(
                        "name", "IMAP shows the mailboxes of others under this name");
            }
            return name;
        }

        private static MailboxName below(Optional<MailboxName> parent, String level) {
            if (level.indexOf(MailboxName.SEPARATOR) >= 0) {
                throw SetError.invalid("name", "A name cannot have a slash");
            }
            try {
                return new MailboxName(
                        parent.map(it -> it.value() + MailboxName.SEPARATOR).orElse("") + level);
            } catch (IllegalArgumentException wrong) {
                throw SetError.invalid("name", String.valueOf(wrong.getMessage()));
            }
        }
    }
}
