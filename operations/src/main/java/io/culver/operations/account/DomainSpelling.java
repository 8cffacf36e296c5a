package io.culver.operations.account;

import io.culver.model.DomainName;
import io.culver.operations.access.Access;
import io.culver.operations.api.Scoped;
import io.culver.operations.api.Services;
import io.culver.operations.api.TextValue;

/** A domain as it was given: new login names keep its spelling, in Unicode or with {@code xn--}. */
public record DomainSpelling(String value) implements TextValue, Scoped {
    public DomainSpelling {
        var _ = new DomainName(value);
    }

    @Override
    public void requireVisible(Services on) {
        Access.requireDomain(on.caller(), new DomainName(value));
    }
}
