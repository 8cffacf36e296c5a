package io.culver.imap.protocol;

import io.culver.imap.wire.ResponseWriter;

/** The response codes without arguments. RFC 9051 §7.1, RFC 5530 §3 */
public enum Code implements ResponseCode {
    ALERT,
    ALREADYEXISTS,
    AUTHENTICATIONFAILED,
    AUTHORIZATIONFAILED,
    CANNOT,
    CLOSED,
    COMPRESSIONACTIVE,
    CONTACTADMIN,
    CORRUPTION,
    EXPUNGEISSUED,
    HASCHILDREN,
    LIMIT,
    NONEXISTENT,
    NOPERM,
    NOTIFICATIONOVERFLOW,
    OVERQUOTA,
    PARSE,
    PRIVACYREQUIRED,
    READ_ONLY,
    READ_WRITE,
    SERVERBUG,
    TOOBIG,
    TRYCREATE,
    UIDREQUIRED,
    UNAVAILABLE,
    UNKNOWN_CTE,
    USEATTR;

    @Override
    public void writeTo(ResponseWriter out) {
        out.atom(name().replace('_', '-'));
    }
}
