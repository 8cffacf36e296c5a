package io.culver.node.admin.encryption;

import com.google.errorprone.annotations.FormatMethod;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What must hold before a store depends on a master key. Each check fails with {@code CANNOT}, or
 * with {@code UNAVAILABLE} for a node that is away.
 */
record KeyChecks(KeyRows rows, Peers peers) {
    /** The key that is to be the active one. */
    String firstKey() {
        List<String> present = rows.masters().inFile();
        if (present.isEmpty()) {
            throw refusal(
                    "this mailbox node has no master key: %s",
                    rows.masters()
                            .fault()
                            .orElse(
                                    "set "
                                            + MasterKeys.SETTING
                                            + " to a file with a line of 'openssl rand -base64 32'"));
        }
        String key = present.getFirst();
        Optional<String> refusal = SealingKey.refusalOf(MasterKeys.SETTING, key);
        if (refusal.isPresent() && !mayBeInUse(key)) {
            throw refusal("%s", refusal.get());
        }
        return key;
    }

    private boolean mayBeInUse(String key) {
        try {
            return rows.chain().filter(it -> it.keys().contains(key)).isPresent();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return true;
        }
    }

    void requireInSafeCopy(List<String> keys, SafeCopy copy) {
        for (String key : keys) {
            if (rows.masters().find(key).filter(copy::has).isEmpty()) {
                throw refusal(
                        "the safe copy lacks master key %s: mail would be lost with the nodes' file",
                        key);
            }
        }
    }

    /** Also of a node that is not ready: it would come back without the key. */
    void requireOnAllNodes(List<String> keys) {
        requireAll("this mailbox node", rows.masters().inFile(), keys);
        if (!peers.areAllReady()) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "a mailbox node is not ready, and may lack the master key: see 'culver cluster check'");
        }
        for (Map.Entry<String, Optional<List<String>>> node : peers.masterKeys().entrySet()) {
            String name = "mailbox node " + node.getKey();
            requireAll(
                    name,
                    node.getValue()
                            .orElseThrow(() ->
                                    new MailException(
                                            MailError.UNAVAILABLE,
                                            name + " does not report its master keys")),
                    keys);
        }
    }

    private static void requireAll(String node, List<String> present, List<String> keys) {
        for (String key : keys) {
            if (!present.contains(key)) {
                throw refusal(
                        "%s lacks master key %s in its file %s", node, key, MasterKeys.SETTING);
            }
        }
    }

    @FormatMethod
    static MailException refusal(String format, Object... values) {
        return new MailException(MailError.CANNOT, format.formatted(values));
    }
}
