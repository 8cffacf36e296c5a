package io.culver.model.email;

import java.time.Instant;
import java.util.List;

/**
 * What a client may read of its subscription. RFC 8620 §7.2
 *
 * @param id empty until it is created
 * @param code empty until the client has sent the right one
 */
public record PushSubscription(
        String id, String device, String code, Instant expires, List<String> types) {
    /** Among the types. */
    public static final String ALL = "*";

    /** Where pushes go. Without keys, they are not encrypted. RFC 8291 §2.1 */
    public record Target(String url, String p256dh, String auth) {
        @Override
        public String toString() {
            return "Target";
        }
    }

    public boolean wants(String type) {
        return types.contains(ALL) || types.contains(type);
    }
}
