package io.culver.node.feature.standby.link;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;

/** How a process reaches the other site. */
public interface SiteNetwork {
    /** Of a node that cannot be a part of a pair. */
    SiteNetwork NONE =
            new SiteNetwork() {
                @Override
                public boolean hasPort() {
                    return false;
                }

                @Override
                public PortKey newKey() {
                    throw none();
                }

                @Override
                public Primary connect(Link link) {
                    throw none();
                }
            };

    /**
     * The key of a site's port, in PEM. It is stored.
     *
     * @param fingerprint the SHA-256 of the certificate
     */
    record PortKey(String certificate, Secret key, String fingerprint) {}

    /** How a standby calls its primary. It is stored. */
    record Link(String address, String fingerprint, Secret token) {
        public Link at(String other) {
            return new Link(other, fingerprint, token);
        }
    }

    boolean hasPort();

    PortKey newKey();

    Primary connect(Link link);

    private static MailException none() {
        return new MailException(MailError.CANNOT, "This node cannot reach other sites");
    }
}
