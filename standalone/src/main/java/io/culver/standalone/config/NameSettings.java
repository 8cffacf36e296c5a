package io.culver.standalone.config;

import io.culver.model.NameForm;
import io.culver.model.NamespaceNames;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** How clients see the names of mailboxes. */
@Singleton
public record NameSettings(
        @Property(name = "culver.names.separator") String separator,
        @Property(name = "culver.names.prefix") String prefix,
        @Property(name = "culver.names.utf8") boolean utf8,
        @Property(name = "culver.names.other-users") String otherUsers,
        @Property(name = "culver.names.shared") String shared,
        @Property(name = "culver.names.explicit-inbox") boolean explicitInbox) {

    /** The form for accounts without their own. */
    public NameForm form() {
        if (separator.length() != 1) {
            throw new ConfigurationException(
                    "culver.names.separator is \"" + separator + "\": give / or .");
        }
        try {
            var namespaces = new NamespaceNames(level(otherUsers), level(shared), explicitInbox);
            NameForm form = NameForm.of(separator.charAt(0), prefix, namespaces);
            return utf8 ? form : form.withoutUtf8();
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException("culver.names: " + wrong.getMessage(), wrong);
        }
    }

    /** Other servers' settings have the separator behind it. */
    private String level(String name) {
        return name.endsWith(separator) ? name.substring(0, name.length() - 1) : name;
    }
}
