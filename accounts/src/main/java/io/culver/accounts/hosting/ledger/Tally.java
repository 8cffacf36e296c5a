package io.culver.accounts.hosting.ledger;

import io.culver.model.QuotaSetting;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The sum of the shares of a domain's accounts.
 *
 * @param standard accounts with the standard quota for storage
 * @param unlimited accounts whose own quota for storage is unlimited
 * @param own the sum of the storage quotas of the others
 */
public record Tally(long accounts, long standard, long unlimited, BigInteger own) {
    public static final Tally ZERO = new Tally(0, 0, 0, BigInteger.ZERO);

    /** Stands for an unlimited quota: more than any number of others add up to. */
    private static final BigInteger UNLIMITED = BigInteger.ONE.shiftLeft(128);

    /** This tally after an account has changed. */
    public Tally replacing(Share before, Share after) {
        return plus(before, -1).plus(after, 1);
    }

    private Tally plus(Share share, int times) {
        if (!(share instanceof Share.Member(var storage))) {
            return this;
        }
        return switch (storage) {
            case QuotaSetting.Standard() ->
                    new Tally(accounts + times, standard + times, unlimited, own);
            case QuotaSetting.Unlimited() ->
                    new Tally(accounts + times, standard, unlimited + times, own);
            case QuotaSetting.AtMost(var amount) ->
                    new Tally(
                            accounts + times,
                            standard,
                            unlimited,
                            own.add(BigInteger.valueOf(amount * times)));
        };
    }

    /** The sum of the storage quotas; huge if one of them is unlimited. */
    BigInteger storage(Optional<Long> standardQuota) {
        BigInteger each = standardQuota.map(BigInteger::valueOf).orElse(UNLIMITED);
        return own.add(each.multiply(BigInteger.valueOf(standard)))
                .add(UNLIMITED.multiply(BigInteger.valueOf(unlimited)));
    }

    /** The sum of the storage quotas; empty if one of them is unlimited. */
    public Optional<Long> allottedStorage(Optional<Long> standardQuota) {
        return Optional.of(storage(standardQuota))
                .filter(it -> it.bitLength() < Long.SIZE)
                .map(BigInteger::longValue);
    }
}
