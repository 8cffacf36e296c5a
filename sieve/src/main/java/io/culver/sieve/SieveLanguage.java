package io.culver.sieve;

import io.culver.model.sieve.ScriptLanguage;
import io.culver.sieve.delivery.RunLimits;
import io.culver.sieve.extension.NotifyExtension;
import io.culver.sieve.syntax.Parser;
import io.culver.sieve.syntax.SieveException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Sieve, for those who only check scripts. */
public record SieveLanguage(RunLimits limits, boolean allowsAnySender) implements ScriptLanguage {
    public SieveLanguage() {
        this(RunLimits.STANDARD, false);
    }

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
        return limits.redirects();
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

    @Override
    public Optional<String> failureAtDelivery(String script, Map<String, String> own) {
        return new Forecast(this, own).failure(script);
    }

    @Override
    public List<String> optionalGlobalScripts(String script) {
        return Forecast.optionalGlobalScripts(Parser.parse(script));
    }

    @Override
    public Optional<String> warning(String script, Predicate<String> maySendAs) {
        return allowsAnySender
                ? Optional.empty()
                : ChosenSenders.warning(Parser.parse(script), maySendAs);
    }
}
