package io.culver.model;

import java.util.function.Supplier;

/** The {@link Reason}s that need no further value. Their names are sent between processes. */
public enum Cause implements Reason {
    DISK_FULL(MailError.UNAVAILABLE, "The store's disk is full"),
    /** Of files beside the store. It seldom passes before an operator acts. */
    FAILING_DISK(MailError.UNAVAILABLE, "A disk fails"),
    /** The store answers, but a key for its data is absent. */
    MISSING_KEY(MailError.UNAVAILABLE, "A key for stored mail is missing"),
    /** The search has waited for a while, and can be repeated at once. */
    INDEX_NOT_READY(MailError.UNAVAILABLE, "Search index is still being built"),
    /** The data are not damaged, although this node cannot read them. */
    NEWER_FORMAT(
            MailError.CORRUPTION, "Stored data were written by a newer version: upgrade this node"),
    /** The log was frozen because of earlier damage, so this is no new damage. */
    FROZEN_LOG(MailError.CORRUPTION, "The account is damaged and accepts no changes"),
    /** The account no longer follows its old server. */
    ACCOUNT_OPEN(MailError.CANNOT, "The account is open"),
    /** The node cannot hash a password in time. */
    TOO_MANY_LOGINS(MailError.UNAVAILABLE, "Too many logins at the moment; retry in 30 seconds"),
    /** No account has the address, but the store may lack accounts. Nothing is out of order. */
    DOUBTFUL_RECIPIENT(MailError.LIMIT, "Accounts are being recovered; try again later"),
    /** A password was refused unchecked, because of its client's earlier attempts. */
    TOO_MANY_ATTEMPTS(MailError.LIMIT, "Too many login attempts"),
    /** A user has chosen a password that may have been stolen. */
    FORMER_PASSWORD(
            MailError.INVALID,
            "arguments.password: the account had it before, so somebody else may know it"),
    /** The caller can confirm it. */
    FORGOTTEN_GROUP(
            MailError.CANNOT,
            "The group's users are all gone, but it still has their shares or addresses: pass these on with --keep-shares, or first run 'group delete'"),

    /** The credential is right. Such a login is no guess, and must not get its address banned. */
    SUSPENDED_DOMAIN(MailError.AUTHENTICATION_FAILED, "Account disabled: its domain is suspended");

    private final MailError error;
    private final String text;

    Cause(MailError error, String text) {
        this.error = error;
        this.text = text;
    }

    public MailError error() {
        return error;
    }

    public String text() {
        return text;
    }

    public MailException refusal() {
        return new MailException(error, this, text);
    }

    /** A refusal whose text continues with a detail. */
    public MailException because(String detail) {
        return new MailException(error, this, text + ": " + detail);
    }

    /** The result of a call, or the other value if the call is refused for this cause. */
    public <T> T otherwise(Supplier<T> call, T other) {
        try {
            return call.get();
        } catch (MailException failure) {
            if (!failure.has(this)) {
                throw failure;
            }
            return other;
        }
    }

    /** Runs a step, unless it is refused for this cause. */
    public void skips(Runnable step) {
        var _ = passes(step);
    }

    /** Runs a step, and returns false if it is refused for this cause. */
    public boolean passes(Runnable step) {
        return otherwise(
                () -> {
                    step.run();
                    return true;
                },
                false);
    }
}
