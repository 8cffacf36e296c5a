package io.culver.perf.day;

import java.util.List;

/**
 * The front ends of a cluster.
 *
 * @param lmtp may be empty if nothing is delivered
 */
public record Servers(Addresses imap, Addresses lmtp, Trust trust) {
    public static Servers of(List<Endpoint> imap, List<Endpoint> lmtp, Trust trust) {
        return new Servers(new Addresses(imap), new Addresses(lmtp), trust);
    }

    /**
     * Connects to each server once.
     *
     * @throws Setback if one does not greet in its protocol, or is not trusted
     */
    public void check() throws Setback {
        for (Endpoint server : imap.list()) {
            Session.open(new Addresses(List.of(server)), trust, 0).close();
        }
        for (Endpoint server : lmtp.list()) {
            LmtpSession.open(new Addresses(List.of(server)), trust, 0).close();
        }
    }

    /** Logs in once. */
    public void check(Login login) throws Setback {
        Session.login(this, login, 0).close();
    }
}
