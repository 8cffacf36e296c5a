package io.culver.mailbox.store;

import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.util.Optional;

/**
 * What a {@link MessageStore} stores of a new message.
 *
 * @param chunk the only chunk of a message whose octets the store {@linkplain
 *     MessageStore#keepsOctets keeps}
 */
public record NewContent(EmailId email, MessageMeta meta, Optional<Octets> chunk) {}
