package io.culver.node.admin.keys;

import io.culver.model.AccountId;
import io.culver.storage.codec.SealingKeys;
import java.util.function.Predicate;

/**
 * The keys in one file of the operator.
 *
 * @param setting names the file
 * @param lacksKey whether an account has data that none of these keys opens
 */
public record KeyFile(String setting, SealingKeys keys, Predicate<AccountId> lacksKey) {
    public static final String CREDENTIALS = "culver.mailbox.credential-keys";
    public static final String OBJECTS = "culver.objects.keys";
}
