package io.culver.node.feature.jmap.send;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.email.SenderIdentity;
import io.culver.node.admin.sender.SendingRights;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Carries names and signatures to an account's new login name, for its user and its delegates. */
public record RenamedIdentities(SendingRights rights, AccountOwners owners) {
    private static final Logger log = LoggerFactory.getLogger(RenamedIdentities.class);
    private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

    /** Fails only if the store does: also an account that takes no changes can be renamed. */
    public void follow(DirectoryEntry before, DirectoryEntry after) {
        if (!before.login().equals(after.login())) {
            attempt(after, () -> carryForAll(before, after));
        }
    }

    private void carryForAll(DirectoryEntry before, DirectoryEntry after) {
        List<String> former = rights.ownAddresses(before);
        List<String> present = rights.ownAddresses(after);
        if (former.isEmpty() || present.isEmpty()) {
            return;
        }
        Consumer<DirectoryEntry> carrying =
                user -> attempt(user, () -> carry(user.account(), former.getFirst(), present));
        carrying.accept(after);
        rights.delegates().users(after.account()).forEach(carrying);
    }

    private void attempt(DirectoryEntry user, Runnable step) {
        try {
            step.run();
        } catch (MailException failure) {
            if (failure.isTemporary() && owners.statuses().of(user.account()) == Head.Status.OPEN) {
                throw failure;
            }
            log.atWarn()
                    .addKeyValue("user", user.login())
                    .addKeyValue("reason", failure.getMessage())
                    .log("Signatures not carried to the new name; the user must set them again");
        }
    }

    /**
     * What the user has set for the new address stays. An old address that becomes an alias keeps
     * its identities.
     */
    private void carry(AccountId user, String from, List<String> present) {
        String to = present.getFirst();
        AccountOwner owner = owners.owner(user);
        Map<AnnotationName, Octets> stored = owner.currentOutline().annotations().values();
        AnnotationName oldFirst = SenderIdentity.annotationOf(SenderIdentity.idOf(from));
        AnnotationName newFirst = SenderIdentity.annotationOf(SenderIdentity.idOf(to));
        Map<AnnotationName, Optional<Octets>> changes = new HashMap<>();
        stored.forEach((name, value) -> {
            Optional<Octets> moved =
                    SenderIdentity.isStoredIn(name)
                            ? readdressed(value, from, present)
                            : Optional.empty();
            boolean becomesFirst = name.equals(oldFirst) && !stored.containsKey(newFirst);
            if (moved.isPresent() && becomesFirst) {
                changes.put(newFirst, moved);
            }
            if (moved.isPresent() && !present.contains(from)) {
                changes.put(name, name.equals(oldFirst) ? Optional.empty() : moved);
            }
        });
        if (!changes.isEmpty()) {
            owner.executeAll(
                    List.of(new Request.SetMetadata(Optional.empty(), changes, Optional.empty())));
        }
    }

    /** Absent for an identity of another address, also of an alias that looks like a detail. */
    private static Optional<Octets> readdressed(
            Octets identity, String from, List<String> present) {
        try {
            if (!(JSON.readTree(identity.shared()) instanceof ObjectNode it)) {
                return Optional.empty();
            }
            String address = it.path("email").asString("");
            Optional<String> detail = SenderIdentity.detail(address, from);
            if (detail.isEmpty() || (!address.equals(from) && present.contains(address))) {
                return Optional.empty();
            }
            String to = present.getFirst();
            it.put(
                    "email",
                    new StringBuilder(to).insert(to.lastIndexOf('@'), detail.get()).toString());
            return Optional.of(Octets.wrap(JSON.writeValueAsBytes(it)));
        } catch (JacksonException _) {
            return Optional.empty(); // SETMETADATA can store any value
        }
    }
}
