package io.culver.accounts.access;

import io.culver.model.Octets;
import io.culver.model.login.AppPassword;
import java.util.List;

/** A credential that an account has besides its password. */
public sealed interface ExtraCredential {
    /** Unique within the account. */
    String id();

    /**
     * A password for one program or device.
     *
     * @param sha256 see {@code AppPasswordText}
     */
    record App(AppPassword description, Octets sha256) implements ExtraCredential {
        @Override
        public String id() {
            return description.id();
        }

        /** This app password after another login. */
        public App usedAt(AppPassword.Use use) {
            return new App(description.usedAt(use), sha256);
        }
    }

    /**
     * Stored if the account's password alone is not enough to log in.
     *
     * @param seed of one-time codes that may follow the password; empty if there are none
     * @param lastStep the time step of the last code that was accepted
     * @param recoveryCodes the SHA-256 of each that is unused
     */
    record SecondFactor(Octets seed, long lastStep, List<Octets> recoveryCodes)
            implements ExtraCredential {
        public static final String ID = "second-factor";

        /** Without the codes that a later record of this seed has used or replaced. */
        public SecondFactor within(SecondFactor later) {
            return new SecondFactor(
                    seed,
                    Math.max(lastStep, later.lastStep),
                    recoveryCodes.stream().filter(later.recoveryCodes::contains).toList());
        }

        @Override
        public String id() {
            return ID;
        }
    }

    /**
     * What SCRAM derives from the account's password, so that it need not be sent. RFC 5802 §3
     *
     * @param passwordHash the SHA-256 of the account's password hash when the keys were made; the
     *     keys are void once that hash has changed
     */
    record ScramKeys(
            Octets salt, int iterations, Octets storedKey, Octets serverKey, Octets passwordHash)
            implements ExtraCredential {
        public static final String ID = "scram-sha-256";

        @Override
        public String id() {
            return ID;
        }
    }

    /** Stored if the user may act for all others, such as a program that moves mail. */
    record ActsForOthers() implements ExtraCredential {
        public static final String ID = "acts-for-others";

        @Override
        public String id() {
            return ID;
        }
    }
}
