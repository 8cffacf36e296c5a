package io.culver.node.feature.standby.store;

import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.admin.sender.Delegates;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.api.RecordJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads an account's rows of senders and of demands, and names their parts for {@link
 * LaterChanges}.
 */
public final class AccessRows {
    public static final String PASSWORD_DEMAND = "password demand";
    public static final String SIGN_ON_DEMAND = "sign-on demand";

    private AccessRows() {}

    /** A digest, as the user may be erased later. */
    public static String sender(Delegates.Delegate user) {
        return "sender " + Invitation.hash(user.id().orElse(user.name().value()));
    }

    /** The senders that one row has, and the other lacks. */
    public static List<Delegates.Delegate> sendersBeyond(
            Optional<Octets> one, Optional<Octets> other) {
        List<Delegates.Delegate> beyond = new ArrayList<>(senders(one));
        beyond.removeAll(senders(other));
        return beyond;
    }

    private static List<Delegates.Delegate> senders(Optional<Octets> row) {
        return read(row, Delegates.Row.class).map(Delegates.Row::delegates).orElse(List.of());
    }

    public static LoginDemands.Demands demands(Optional<Octets> row) {
        return read(row, LoginDemands.Demands.class).orElse(LoginDemands.Demands.NONE);
    }

    /** The parts in which two rows of this kind differ. */
    static List<String> differences(SettingRow kind, Optional<Octets> one, Optional<Octets> other) {
        List<String> parts = new ArrayList<>();
        if (kind == SettingRow.SENDERS) {
            sendersBeyond(one, other).forEach(it -> parts.add(sender(it)));
            sendersBeyond(other, one).forEach(it -> parts.add(sender(it)));
            return parts;
        }
        if (!demands(one).password().equals(demands(other).password())) {
            parts.add(PASSWORD_DEMAND);
        }
        if (!demands(one).signOn().equals(demands(other).signOn())) {
            parts.add(SIGN_ON_DEMAND);
        }
        return parts;
    }

    /** A damaged row counts as none, so that it can be replaced. */
    private static <T extends Record> Optional<T> read(Optional<Octets> row, Class<T> type) {
        try {
            return row.map(it -> RecordJson.readResult(type, it.utf8()));
        } catch (MailException _) {
            return Optional.empty();
        }
    }
}
