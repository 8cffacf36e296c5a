package io.culver.node.admin.domain;

import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Anybody may see a brand, as the login page shows it. */
@Description(
        name = "console look",
        audit = "show-look",
        right = Right.LOGIN,
        reads = true,
        isForConsole = true,
        text =
                "Returns the brand of the caller's domain, or else of the nearest domain of a host name.")
public record ShowLook(
        @Argument(text = "The host name of the request.") Optional<DomainName> host,
        @Argument(text = "Also returns the logo.") boolean withLogo)
        implements Operation<DomainTopic, ShowLook.Look> {

    public record Look(
            Optional<Brands.Brand> brand,
            Optional<Brands.Logo> logo,
            boolean singleSignOn,
            Optional<String> passwordHelp) {
        public static final Look PLAIN =
                new Look(Optional.empty(), Optional.empty(), false, Optional.empty());
    }

    @Override
    public Look run(Call<DomainTopic> on) {
        Brands brands = on.topic().brands();
        Optional<Brands.Brand> brand =
                brands.nearest(
                        on.caller().name().flatMap(on.topic().domains()::domainOf),
                        host.map(DomainName::value).orElse(""));
        return new Look(
                brand,
                brand.filter(_ -> withLogo).flatMap(it -> brands.logo(it.domain())),
                on.topic().hasSingleSignOn(),
                on.topic().console().passwordHelp());
    }

    @Override
    public void print(Look look, Output out) {}
}
