package io.culver.node.feature.bucket.access;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import io.culver.storage.codec.SealingKeys;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key of each account, from which those of its messages and index files are derived. Methods
 * fail with {@code UNAVAILABLE} if the operator's keys do not open one.
 */
public final class AccountKeys {
    private static final Logger log = LoggerFactory.getLogger(AccountKeys.class);

    /** First octet of a key before it is sealed, so that a sealed one is recognized. */
    private static final byte PLAIN = 0;

    private final ParcelRecords records;
    private final SealingKeys operator;
    private final RandomGenerator random;
    private final AtomicBoolean isReported = new AtomicBoolean();

    AccountKeys(ParcelRecords records, SealingKeys operator, RandomGenerator random) {
        this.records = records;
        this.operator = operator;
        this.random = random;
    }

    /** Absent if the account has never had an object, or was removed. */
    public Optional<SealingKey> find(AccountId account) {
        return records.key(account).map(it -> key(account, it));
    }

    public SealingKey findOrCreate(AccountId account) {
        return key(
                account,
                records.changeKey(account, it -> it.or(() -> Optional.of(create(account))))
                        .orElseThrow());
    }

    /** Encrypts the key with the operator's first one, if it is not. */
    public void reseal(AccountId account) {
        records.changeKey(
                account,
                stored ->
                        stored.map(it ->
                                operator.isCurrent(it, place(account))
                                        ? it
                                        : operator.seal(open(account, it), place(account))));
    }

    /** Whether the account's mail needs a key that is not the operator's first. */
    public boolean needsOlderKey(AccountId account) {
        return records.key(account)
                .filter(it -> it.shared()[0] != PLAIN && !operator.isCurrent(it, place(account)))
                .isPresent();
    }

    /** Whether none of the operator's keys opens that of the account. */
    public boolean lacksKey(AccountId account) {
        return records.key(account)
                .filter(it -> operator.open(it, place(account)).isEmpty())
                .isPresent();
    }

    private Octets create(AccountId account) {
        byte[] octets = new byte[1 + SealingKey.OCTETS];
        random.nextBytes(octets);
        octets[0] = PLAIN;
        return operator.seal(Octets.wrap(octets), place(account));
    }

    private SealingKey key(AccountId account, Octets stored) {
        return new SealingKey(
                Arrays.copyOfRange(open(account, stored).shared(), 1, 1 + SealingKey.OCTETS));
    }

    private Octets open(AccountId account, Octets stored) {
        Optional<Octets> opened = operator.open(stored, place(account));
        if (opened.isEmpty() && isReported.compareAndSet(false, true)) {
            log.atError()
                    .addKeyValue("account", account)
                    .log("Old mail cannot be read: culver.objects.keys lacks a key");
        }
        return opened.orElseThrow(
                () -> new MailException(MailError.UNAVAILABLE, "A key for old mail is missing"));
    }

    private static byte[] place(AccountId account) {
        return account.value().toString().getBytes(StandardCharsets.US_ASCII);
    }
}
