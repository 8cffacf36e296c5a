package io.culver.mailbox.store;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.Optional;

/**
 * The head of an account's log: its end, and the checkpoint from which the account is loaded.
 *
 * @param seq of the last entry; zero before the first
 * @param commit that wrote the last entry; absent before the first
 * @param hash of the last entry; absent before the first
 * @param checkpoint the installed one; absent before the first
 * @param floor entries up to this one have been trimmed
 * @param status whether the log accepts appends and checkpoints
 */
public record Head(
        ModSeq seq,
        Optional<CommitId> commit,
        Optional<EntryHash> hash,
        Optional<Checkpoint> checkpoint,
        ModSeq floor,
        Status status) {
    /** Whether a log accepts appends and checkpoints. The numbers are stored. */
    public enum Status {
        OPEN(0),
        /** The account is damaged. A verification that finds no damage reopens the log. */
        FROZEN(1),
        /** The account was deleted. */
        CLOSED(2),
        /** The account is being moved to another service, or was. Versions before see FROZEN. */
        MOVING(3),
        /** An import fills the account, and nobody else can use it. Versions before see FROZEN. */
        FOLLOWING(4);

        private final byte number;

        Status(int number) {
            this.number = (byte) number;
        }

        public byte number() {
            return number;
        }

        /** Unknown numbers are of a newer version; then the log must not be changed. */
        public static Status of(byte number) {
            return switch (number) {
                case 0 -> OPEN;
                case 2 -> CLOSED;
                case 3 -> MOVING;
                case 4 -> FOLLOWING;
                default -> FROZEN;
            };
        }
    }

    /** The head of a new log. */
    public static final Head EMPTY =
            new Head(
                    ModSeq.ZERO, Optional.empty(), Optional.empty(), Optional.empty(), ModSeq.ZERO);

    /** The head of a log that accepts changes. */
    public Head(
            ModSeq seq,
            Optional<CommitId> commit,
            Optional<EntryHash> hash,
            Optional<Checkpoint> checkpoint,
            ModSeq floor) {
        this(seq, commit, hash, checkpoint, floor, Status.OPEN);
    }

    /** The head after this commit. */
    public Head after(Commit commit) {
        return new Head(
                new ModSeq(seq.value() + commit.entries().size()),
                Optional.of(commit.id()),
                Optional.of(commit.hash()),
                checkpoint,
                floor);
    }

    /** This head with another checkpoint and floor. */
    public Head with(Optional<Checkpoint> installed, ModSeq trimmed) {
        return new Head(seq, commit, hash, installed, trimmed, status);
    }

    /** This head with another status. */
    public Head with(Status other) {
        return new Head(seq, commit, hash, checkpoint, floor, other);
    }

    public boolean isOpen() {
        return status == Status.OPEN;
    }

    public boolean isFrozen() {
        return status == Status.FROZEN;
    }

    public boolean isClosed() {
        return status == Status.CLOSED;
    }

    /**
     * Fails with {@code CORRUPTION} if the log is frozen, {@code NO_SUCH_ACCOUNT} if it is closed,
     * and {@code UNAVAILABLE} while the account is moved or follows another server.
     */
    public void requireOpen() {
        switch (status) {
            case OPEN -> {}
            case FROZEN -> throw Cause.FROZEN_LOG.refusal();
            case CLOSED ->
                    throw new MailException(MailError.NO_SUCH_ACCOUNT, "The account was deleted");
            case MOVING ->
                    throw new MailException(
                            MailError.UNAVAILABLE, "The account is being moved to another service");
            case FOLLOWING -> requireReadable();
        }
    }

    /**
     * Fails with {@code UNAVAILABLE} while the account follows another server: programs would
     * delete their copies of what is not here yet.
     */
    public void requireReadable() {
        if (isFollowing()) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "The account follows another server until culver account open");
        }
    }

    public boolean isFollowing() {
        return status == Status.FOLLOWING;
    }

    /**
     * The head of a log that begins anew with one entry, which the checkpoint includes.
     *
     * @param commit has that entry
     */
    public static Head restarted(Commit commit, Checkpoint checkpoint, Status status) {
        return new Head(
                checkpoint.seq(),
                Optional.of(commit.id()),
                Optional.of(commit.hash()),
                Optional.of(checkpoint),
                new ModSeq(checkpoint.seq().value() - 1),
                status);
    }

    /** Whether a restart that expects this head may replace the present one. */
    public boolean isStill(Head present) {
        return isReachedBy(present) && checkpoint.equals(present.checkpoint);
    }

    /** Whether a restart to this head has been done, and nothing was appended since. */
    public boolean isReachedBy(Head present) {
        return endsAtSameEntryAs(present) && status == present.status;
    }

    /**
     * Whether a checkpoint that replaces {@code previous} and trims up to {@code trimmed} may be
     * installed.
     */
    public boolean accepts(Optional<Checkpoint> previous, ModSeq trimmed) {
        return status == Status.OPEN && checkpoint.equals(previous) && !floor.isAfter(trimmed);
    }

    /** The hash that the next entry must contain. */
    public EntryHash predecessor(AccountId account) {
        return hash.orElseGet(() -> EntryHash.beginning(account));
    }

    /** Whether this is the head that results from appending the commit to {@code expected}. */
    public boolean isAfter(Head expected, Commit commit) {
        Head after = expected.after(commit);
        return seq.equals(after.seq) && this.commit.equals(after.commit);
    }

    /** Whether both heads are at the same entry. */
    public boolean endsAtSameEntryAs(Head other) {
        return seq.equals(other.seq) && hash.equals(other.hash);
    }
}
