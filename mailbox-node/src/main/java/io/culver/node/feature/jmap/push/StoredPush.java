package io.culver.node.feature.jmap.push;

import io.culver.model.LoginName;
import io.culver.model.email.PushSubscription;
import java.util.Optional;

/**
 * A subscription as it is stored.
 *
 * @param credential that has created it
 * @param code that the client must send back
 * @param contact for the operator of the push service
 * @param user the login name, as the directory cannot be searched by id
 * @param ldapPassword its mark, if that password has created it
 */
public record StoredPush(
        PushSubscription terms,
        PushSubscription.Target target,
        String credential,
        String code,
        String contact,
        Optional<LoginName> user,
        Optional<String> ldapPassword) {
    String id() {
        return terms.id();
    }

    boolean isVerified() {
        return terms.code().equals(code);
    }

    StoredPush with(PushSubscription other, LoginName by) {
        return new StoredPush(
                other, target, credential, code, contact, Optional.of(by), ldapPassword);
    }
}
