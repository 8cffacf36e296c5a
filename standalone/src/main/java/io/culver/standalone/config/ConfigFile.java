package io.culver.standalone.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads configuration files into a map with keys such as {@code culver.imap.port}. */
public final class ConfigFile {
    private static final String DEFAULTS = "/culver.yml";

    private ConfigFile() {}

    /** All keys with their default values. */
    public static Map<String, Object> defaults() {
        try (InputStream in = ConfigFile.class.getResourceAsStream(DEFAULTS)) {
            if (in == null) {
                throw new IllegalStateException(DEFAULTS + " is not on the class path");
            }
            return flat(DEFAULTS, in, new Resolver());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a file.
     *
     * @throws ConfigurationException if it cannot be read, or has an unknown key
     */
    public static Map<String, Object> read(Path file) {
        Map<String, Object> values;
        Map<String, Object> typed;
        try {
            byte[] octets = Files.readAllBytes(file);
            values = flat(file.toString(), new ByteArrayInputStream(octets), new Resolver());
            typed = flat(file.toString(), new ByteArrayInputStream(octets), new AsTyped());
        } catch (NoSuchFileException e) {
            throw new ConfigurationException("no such configuration file: " + file, e);
        } catch (IOException e) {
            throw new ConfigurationException("cannot read " + file + ": " + e.getMessage(), e);
        }
        Map<String, Object> known = defaults();
        // YAML gives a section whose keys are all commented out no value.
        values.entrySet().removeIf(it -> it.getValue().equals("") && isSection(it.getKey(), known));
        for (String key : values.keySet()) {
            if (isSection(key, known)) {
                throw new ConfigurationException(
                        "%s in %s is a section: give it keys on the next lines, and no value"
                                .formatted(key, file));
            }
        }
        List<String> unknown =
                values.keySet().stream().filter(it -> !known.containsKey(it)).sorted().toList();
        if (!unknown.isEmpty()) {
            throw new ConfigurationException(
                    "unknown key in %s: %s (culver.yml in the source lists all keys)"
                            .formatted(file, String.join(", ", unknown)));
        }
        values.replaceAll((key, value) ->
                known.get(key) instanceof String && !value.equals("")
                        ? typed.getOrDefault(key, value)
                        : value);
        return values;
    }

    private static boolean isSection(String name, Map<String, Object> known) {
        return known.keySet().stream().anyMatch(it -> it.startsWith(name + "."));
    }

    /** Takes every value for text: YAML reads the password 01234567 as the number 342391. */
    private static final class AsTyped extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<");
        }
    }

    private static Map<String, Object> flat(String name, InputStream in, Resolver types) {
        Map<String, Object> flat = new LinkedHashMap<>();
        try {
            var options = new LoaderOptions();
            options.setAllowDuplicateKeys(false);
            var unused = new DumperOptions();
            Object root =
                    new Yaml(
                                    new SafeConstructor(options),
                                    new Representer(unused),
                                    unused,
                                    options,
                                    types)
                            .load(in);
            if (root instanceof Map<?, ?> map) {
                flatten("", map, flat);
            } else if (root != null) {
                throw new ConfigurationException(name + " has no keys: it must begin with culver:");
            }
        } catch (YAMLException e) {
            throw new ConfigurationException(name + " is not valid YAML: " + text(e), e);
        }
        return flat;
    }

    private static void flatten(String prefix, Map<?, ?> map, Map<String, Object> flat) {
        map.forEach((key, value) -> {
            String name = prefix + key;
            if (value instanceof Map<?, ?> inner) {
                flatten(name + ".", inner, flat);
            } else {
                flat.put(name, value == null ? "" : value);
            }
        });
    }

    private static String text(YAMLException e) {
        if (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
            return "line %s: %s"
                    .formatted(marked.getProblemMark().getLine() + 1, marked.getProblem());
        }
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
}
