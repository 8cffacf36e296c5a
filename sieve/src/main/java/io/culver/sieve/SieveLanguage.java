package io.culver.sieve;

import io.culver.model.sieve.ScriptLanguage;
import io.culver.sieve.extension.NotifyExtension;
import io.culver.sieve.syntax.SieveException;
import io.culver.sieve.syntax.SieveLimits;
import java.util.Optional;
import java.util.Set;

/** Sieve, for those who only check scripts. */
public final class SieveLanguage implements ScriptLanguage {
    @Override
    public Set<String> extensions() {
        return SieveScript.extensions();
    }

    @Override
    public Set<String> notifyMethods() {
        return Set.of(NotifyExtension.METHOD);
    }

    @Override
    public int redirects() {
        return SieveLimits.REDIRECTS_MAX;
    }

    @Override
    public Optional<String> error(String script) {
        try {
            var _ = SieveScript.parse(script);
            return Optional.empty();
        } catch (SieveException error) {
            return Optional.of(String.valueOf(error.getMessage()));
        }
    }
}
