package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.WrongUsage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Fails with {@code NO_SUCH_ACCOUNT} unless the domain was added, and as {@link Brands.Logo#of}.
 */
@Description(
        name = "domain brand",
        audit = "set-brand",
        right = Right.ACCOUNTS,
        text = {
            "Sets the name, colour and logo that the console shows to the users of a domain. What is not given stays.",
            "They also apply at host names in that domain, such as on the login page."
        })
public record SetBrand(
        @Argument(label = "DOMAIN", text = "The domain, such as example.org.") DomainName domain,
        @Argument(
                        option = "--name",
                        label = "TEXT",
                        text = "Up to 60 characters; empty for Culver.")
                Optional<String> name,
        @Argument(
                        option = "--colour",
                        label = "COLOUR",
                        text =
                                "Such as #1f5c73; empty for Culver's. Pages darken or lighten it until text is legible.")
                Optional<String> colour,
        @Argument(
                        option = "--logo",
                        label = "FILE",
                        text = "A picture in PNG, JPEG or WebP, of up to 128 KiB.")
                Optional<StoredFile> logo,
        @Argument(option = "--no-logo", text = "Removes the present logo.") boolean noLogo)
        implements Operation<DomainTopic, Brands.Brand> {
    public static final String NAME = "[^\\x00-\\x1f\\x7f-\\x9f]{0,60}";
    public static final String COLOUR = "(#[0-9a-fA-F]{6})?";

    public SetBrand {
        if (!name.orElse("").matches(NAME)) {
            throw new WrongUsage("name: give one line of up to 60 characters");
        }
        if (!colour.orElse("").matches(COLOUR)) {
            throw new WrongUsage("colour: give one such as #1f5c73");
        }
    }

    @Override
    public Brands.Brand run(Call<DomainTopic> on) {
        var _ = on.topic().domains().find(domain).orElseThrow(HostedDomains::unknown);
        Optional<Brands.Logo> picture = logo.map(it -> read(it, on.topic().files()));
        boolean changesLogo = noLogo || picture.isPresent();
        Brands brands = on.topic().brands();
        if (changesLogo) {
            brands.setLogo(domain, picture);
        }
        Optional<String> version = picture.map(SetBrand::versionOf);
        return brands.change(
                domain, stored -> applyTo(stored, changesLogo ? version : stored.logo()));
    }

    /** An empty name or colour removes the stored one, so that Culver's own applies. */
    private Brands.Brand applyTo(Brands.Brand stored, Optional<String> logoVersion) {
        return new Brands.Brand(
                domain,
                name.or(stored::name).filter(text -> !text.isBlank()),
                colour.or(stored::colour).filter(text -> !text.isEmpty()),
                logoVersion);
    }

    /** A short text that changes with the picture. */
    private static String versionOf(Brands.Logo picture) {
        return HexFormat.of().toHexDigits(picture.base64().hashCode());
    }

    private static Brands.Logo read(StoredFile file, StoredFiles files) {
        try (InputStream octets = files.open(file)) {
            return Brands.Logo.of(octets.readNBytes(Brands.LOGO_OCTETS + 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void print(Brands.Brand it, Output out) {
        out.line("name: %s", it.name().orElse("-"));
        out.line("colour: %s", it.colour().orElse("-"));
        out.line("logo: %s", it.logo().isPresent() ? "set" : "-");
    }
}
