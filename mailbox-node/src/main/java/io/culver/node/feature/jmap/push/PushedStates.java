package io.culver.node.feature.jmap.push;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.QuotaLimits;
import io.culver.model.email.HashedState;
import io.culver.model.email.SenderIdentity;
import io.culver.model.sieve.UserScripts;
import io.culver.node.admin.sender.SendingRights;
import io.culver.node.admin.sieve.VacationNotes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The types whose states a change concerns, and these states. RFC 8621 §1.5, RFC 9425 §6 */
public record PushedStates(AccountOwners owners, SendingRights rights, VacationNotes vacations) {
    static final String IDENTITY = "Identity";
    private static final String VACATION = "VacationResponse";
    private static final String SCRIPT = "SieveScript";
    private static final String QUOTA = "Quota";

    /** Stands for Quota if the account has one, which a commit must not wait to learn. */
    private static final String USAGE = "usage";

    private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

    static Set<String> typesOf(LogReceiver.Decided entry) {
        Change change = entry.change();
        Set<String> types = new HashSet<>();
        if (change.isOfForward()) {
            return types;
        }
        if (!(change instanceof Change.EmailIdsReserved) && !EmailViews.isSetting(change)) {
            types.addAll(List.of("Mailbox", "Thread", "Email"));
        }
        if (!change.contents().isEmpty()) {
            types.add("EmailDelivery");
        }
        if (change instanceof Change.QuotaChanged) {
            types.add(QUOTA);
        } else if (!entry.before()
                .quota(QuotaLimits.NONE)
                .equals(entry.after().quota(QuotaLimits.NONE))) {
            types.add(USAGE);
        }
        if (change instanceof Change.MetadataChanged it && it.mailbox().isEmpty()) {
            if (it.values().keySet().stream().anyMatch(SenderIdentity::isStoredIn)) {
                types.add(IDENTITY);
            }
            if (it.values().keySet().stream().anyMatch(UserScripts::areStoredIn)) {
                types.add(VACATION);
                types.add(SCRIPT);
            }
        }
        return types;
    }

    /** Completes the results of {@link #typesOf} after their commits. */
    void resolve(AccountId account, Set<String> types, List<StoredPush> subscriptions) {
        if (types.remove(USAGE)
                && subscriptions.stream().anyMatch(it -> it.terms().wants(QUOTA))
                && !HashedState.of(owners.owner(account).quota()).equals(HashedState.EMPTY)) {
            types.add(QUOTA);
        }
    }

    /**
     * By type. Where a state cannot be pushed, that of the mail stands in, which makes the client
     * fetch it.
     */
    UnaryOperator<String> of(AccountId account, List<StoredPush> subscriptions) {
        AccountOwner owner = owners.owner(account);
        String ofMail = EmailViews.stateOf(owner.states().last()).toString();
        return type ->
                switch (type) {
                    case QUOTA -> HashedState.of(owner.quota()).toString();
                    case VACATION -> HashedState.of(vacations.read(account)).toString();
                    case SCRIPT -> scripts(owner, subscriptions).orElse(ofMail);
                    case IDENTITY ->
                            identities(owner, subscriptions)
                                    .filter(it -> it.length() <= PushLimits.STATE)
                                    .orElse(ofMail);
                    default -> ofMail;
                };
    }

    /** Absent if the subscriptions have missed a rename. */
    private Optional<String> identities(AccountOwner owner, List<StoredPush> subscriptions) {
        return subscriptions.stream()
                .flatMap(it -> it.user().stream())
                .distinct()
                .flatMap(it -> rights.directory().find(it).stream())
                .filter(it -> it.account().equals(owner.account()))
                .findFirst()
                .map(it ->
                        SenderIdentity.all(
                                rights.addresses(it),
                                owner.currentOutline().annotations().values(),
                                PushedStates::addressIn))
                .map(it -> HashedState.of(it.values()).toString());
    }

    /** Absent if it might not fit into one push with the state of the identities. */
    private Optional<String> scripts(AccountOwner owner, List<StoredPush> subscriptions) {
        var scripts = UserScripts.of(owner.currentOutline().annotations().values());
        int room = PushLimits.STATE - identities(owner, subscriptions).orElse("").length();
        return Optional.of(HashedState.of(scripts).toString()).filter(it -> it.length() <= room);
    }

    private static String addressIn(Octets identity) {
        try {
            return JSON.readTree(identity.shared()).path("email").asString("");
        } catch (JacksonException _) {
            return ""; // SETMETADATA can store any value
        }
    }
}
