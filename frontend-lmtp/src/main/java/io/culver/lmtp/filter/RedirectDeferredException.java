package io.culver.lmtp.filter;

/**
 * The relay cannot take a redirected message at the moment. Nothing was stored, so the MTA should
 * deliver the message again.
 */
public final class RedirectDeferredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RedirectDeferredException(RuntimeException cause) {
        super(cause.getMessage(), cause, false, false);
    }
}
