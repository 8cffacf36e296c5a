package io.culver.model.login;

import io.culver.model.Network;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Describes an app password, which is for one program or device. It works whether or not the
 * account has a second factor, and can be revoked by itself.
 *
 * @param id unique within the account, and never used again
 * @param created in whole milliseconds, like the other times
 */
public record AppPassword(String id, Instant created, Terms terms, Optional<Use> lastUse) {
    /** Longest name in characters. */
    public static final int NAME_LENGTH = 100;

    /** Most networks of one app password. */
    public static final int NETWORKS = 20;

    /** What an app password may be used for. */
    public enum Access {
        /** Reading, changing and sending mail. */
        FULL,
        /** Reading and changing mail. */
        NO_SEND,
        READ_ONLY,
        SEND_ONLY;

        /**
         * The access with at most one restriction.
         *
         * @throws IllegalArgumentException if there are several
         */
        public static Access of(boolean isReadOnly, boolean isNoSend, boolean isSendOnly) {
            if (isReadOnly ? isNoSend || isSendOnly : isNoSend && isSendOnly) {
                throw new IllegalArgumentException(
                        "give only one of --read-only, --no-send and --send-only");
            }
            return isReadOnly ? READ_ONLY : isNoSend ? NO_SEND : isSendOnly ? SEND_ONLY : FULL;
        }

        public boolean opensMail() {
            return this != SEND_ONLY;
        }

        public boolean sendsMail() {
            return this == FULL || this == SEND_ONLY;
        }

        /** Whether nodes of version 0.2 know it; they would take the others for full access. */
        public boolean isKnownToEarlierNodes() {
            return this == FULL || this == READ_ONLY;
        }
    }

    /**
     * What is decided when an app password is added.
     *
     * @param name what the user calls it; unique within the account
     * @param expires when it ends; empty for never
     * @param networks from where it is accepted; empty for everywhere
     */
    public record Terms(
            String name, Optional<Instant> expires, List<Network> networks, Access access) {
        public Terms {
            if (name.isBlank()
                    || name.length() > NAME_LENGTH
                    || name.codePoints().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "the name of an app password has 1 to " + NAME_LENGTH + " characters");
            }
            if (networks.size() > NETWORKS) {
                throw new IllegalArgumentException("more than " + NETWORKS + " networks");
            }
            networks = List.copyOf(networks);
        }

        /** With full access, or only for reading. */
        public Terms(
                String name,
                Optional<Instant> expires,
                List<Network> networks,
                boolean isReadOnly) {
            this(name, expires, networks, isReadOnly ? Access.READ_ONLY : Access.FULL);
        }

        /** Whether its sessions may change nothing. */
        public boolean isReadOnly() {
            return access == Access.READ_ONLY;
        }

        public boolean isExpired(Instant now) {
            return expires.filter(end -> !now.isBefore(end)).isPresent();
        }

        public boolean allows(InetAddress client) {
            return networks.isEmpty()
                    || networks.stream().anyMatch(network -> network.contains(client));
        }
    }

    /** A login with it. */
    public record Use(Instant time, InetAddress address) {}

    /** This app password after another login. */
    public AppPassword usedAt(Use use) {
        return new AppPassword(id, created, terms, Optional.of(use));
    }
}
