package io.culver.model;

/** What a mail program must know besides the address and the password. */
public record MailServers(PublicServer imap, PublicServer submission) {
    public MailServers of(DomainName domain) {
        return new MailServers(imap.of(domain), submission.of(domain));
    }
}
