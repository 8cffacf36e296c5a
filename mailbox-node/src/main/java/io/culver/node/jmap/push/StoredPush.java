package io.culver.node.jmap.push;

import io.culver.model.email.PushSubscription;

/**
 * A subscription as it is stored.
 *
 * @param credential that has created it
 * @param code that the client must send back
 * @param contact for the operator of the push service
 */
public record StoredPush(
        PushSubscription terms,
        PushSubscription.Target target,
        String credential,
        String code,
        String contact) {
    String id() {
        return terms.id();
    }

    boolean isVerified() {
        return terms.code().equals(code);
    }

    StoredPush with(PushSubscription other) {
        return new StoredPush(other, target, credential, code, contact);
    }
}
