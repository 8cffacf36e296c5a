package io.culver.accounts.directory;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The forms in which one name can be written: with and without the default domain, and with its
 * domain in either {@linkplain LoginName#spellings spelling}.
 */
public final class NameForms {
    /** The default domain with an at sign before it, the configured spelling first; or nothing. */
    private final List<String> suffixes;

    /**
     * @param defaultDomain such as {@code example.org}; empty if there is none
     */
    public NameForms(String defaultDomain) {
        suffixes =
                defaultDomain.isEmpty()
                        ? List.of()
                        : new LoginName("@" + defaultDomain)
                                .spellings().stream().map(LoginName::value).toList();
    }

    /**
     * All forms of a name, itself first. Several accounts may have forms of one name, and then the
     * order decides: other spellings come after the form that the configured default domain yields,
     * as with nodes that do not know them.
     */
    public List<LoginName> of(LoginName name) {
        List<LoginName> spellings = name.spellings();
        if (suffixes.isEmpty()) {
            return spellings;
        }
        Set<LoginName> forms = new LinkedHashSet<>();
        forms.add(name);
        addOtherForm(forms, name, suffixes.getFirst());
        forms.addAll(spellings);
        suffixes.forEach(suffix -> spellings.forEach(it -> addOtherForm(forms, it, suffix)));
        return List.copyOf(forms);
    }

    /** The domain of a name, or else the default domain. */
    public Optional<DomainName> domainOf(LoginName name) {
        return name.value().contains("@") || suffixes.isEmpty()
                ? DomainName.of(name)
                : DomainName.of(new LoginName(suffixes.getFirst()));
    }

    /** Adds the name without the suffix if it has that; with the suffix if it has no domain. */
    private static void addOtherForm(Set<LoginName> forms, LoginName name, String suffix) {
        String text = name.value();
        if (text.endsWith(suffix) && text.length() > suffix.length()) {
            forms.add(new LoginName(text.substring(0, text.length() - suffix.length())));
        } else if (!text.contains("@") && text.length() + suffix.length() <= LoginName.MAX_LENGTH) {
            forms.add(new LoginName(text + suffix));
        }
    }
}
