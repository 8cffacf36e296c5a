package io.culver.node.admin.account;

import io.culver.model.DomainName;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.Scoped;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.TextValue;

/** A domain as it was given: new login names keep its spelling, in Unicode or with {@code xn--}. */
public record DomainSpelling(String value) implements TextValue, Scoped {
    public DomainSpelling {
        var _ = new DomainName(value);
    }

    @Override
    public void requireVisible(Caller caller, Access access) {
        Access.requireDomain(caller, new DomainName(value));
    }
}
