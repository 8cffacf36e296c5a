package io.culver.node.feature.standby.store;

import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.hold.store.HoldSections;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.frame.api.ChecksummedJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.storage.catalogue.Section;
import java.util.Optional;

/** Recognizes and reads the shipped rows of legal holds. */
public final class HoldRows {
    private HoldRows() {}

    /** Whether only officers may know that this record exists. */
    public static boolean isSecret(RecordKey key) {
        return isHold(key) || HoldSections.ALL.stream().anyMatch(it -> isIn(it, key));
    }

    public static boolean isHold(RecordKey key) {
        return isIn(CoreSections.HOLD, key);
    }

    public static boolean isAction(RecordKey key) {
        return isIn(HoldSections.ACTIONS, key);
    }

    private static boolean isIn(Section section, RecordKey key) {
        return key.kind() == RecordKey.Kind.REGISTRY && section.has(key.section());
    }

    public static RecordKey keyOf(AccountId account) {
        return new RecordKey(
                RecordKey.Kind.REGISTRY, CoreSections.HOLD.of(account).text(), account.toString());
    }

    /** Absent if the value is damaged. */
    public static <T extends Record> Optional<T> read(RecordKey key, Octets value, Class<T> type) {
        String json = value.utf8();
        try {
            return Optional.of(json)
                    .filter(it -> ChecksummedJson.isSound(it, key.section(), key.name()))
                    .map(it -> RecordJson.readResult(type, it));
        } catch (MailException _) {
            return Optional.empty();
        }
    }
}
