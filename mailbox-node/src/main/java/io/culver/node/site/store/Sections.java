package io.culver.node.site.store;

import java.util.regex.Pattern;

/** Which sections of the registry a standby gets. It writes no others for its primary. */
public final class Sections {
    private static final Pattern SHIPPED =
            Pattern.compile(
                    "access-...|administrator(-account|s-of .*)?|domain(s|-index|-quotas|( |-audit |-brand |-member |-names ).*)|groups(-of)? .*|journal-.*|people(-of)? .*|person-...|moved-...|receiver(s-of .*|-domains .*)?");

    private Sections() {}

    public static boolean isShipped(String section) {
        return SHIPPED.matcher(section).matches();
    }
}
