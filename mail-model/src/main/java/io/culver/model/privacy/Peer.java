package io.culver.model.privacy;

import java.util.Locale;

/** A program with which Culver exchanges mail or passwords, perhaps without verified TLS. */
public enum Peer {
    CASSANDRA("set culver.cassandra.authority"),
    RELAY("set culver.lmtp.relay-authority"),
    RSPAMD("use https in culver.spam.rspamd"),

    /** As the client of the port for logins. */
    MTA("use culver.auth.socket instead of the port");

    /** The step after which the connection needs no private network. */
    private final String protection;

    Peer(String protection) {
        this.protection = protection;
    }

    /** What is wrong with this peer at an address, and what the operator can do. */
    public String advice(String address) {
        return "%s %s is outside the private networks, and has no verified TLS: add its network to %s, or %s"
                .formatted(this, address, PrivateNetworks.SETTING, protection);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
