package io.culver.jmap.core;

import io.culver.model.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Reads and writes Internet JSON. RFC 8620 §1.5 */
public final class Ijson {
    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                                    .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(JmapLimits.DEPTH)
                                                    .maxTokenCount(JmapLimits.TOKENS)
                                                    .build())
                                    .build())
                    .build();

    private Ijson() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array(Stream<? extends JsonNode> values) {
        ArrayNode array = MAPPER.createArrayNode();
        values.forEachOrdered(array::add);
        return array;
    }

    public static ArrayNode strings(Stream<String> values) {
        return array(values.map(StringNode::valueOf));
    }

    /** A text from a message, or null. */
    public static JsonNode text(Optional<String> text) {
        return text.<JsonNode>map(it -> StringNode.valueOf(clean(it))).orElse(NullNode.instance);
    }

    /** The same for several texts; null if there are none. */
    public static JsonNode texts(List<String> texts) {
        return texts.isEmpty() ? NullNode.instance : strings(texts.stream().map(Ijson::clean));
    }

    /** Replaces lone surrogates and noncharacters. */
    public static String clean(String text) {
        if (isClean(text)) {
            return text;
        }
        var cleaned = new StringBuilder();
        text.codePoints().forEach(it -> cleaned.appendCodePoint(isAllowed(it) ? it : 0xFFFD));
        return cleaned.toString();
    }

    private static boolean isAllowed(int it) {
        return it < 0xD800
                || (it > 0xDFFF && (it < 0xFDD0 || it > 0xFDEF) && (it & 0xFFFE) != 0xFFFE);
    }

    private static boolean isClean(String text) {
        return text.codePoints().allMatch(Ijson::isAllowed);
    }

    private static boolean isClean(JsonNode node) {
        return node.isString()
                ? isClean(node.stringValue())
                : (!node.isNumber() || Double.isFinite(node.doubleValue(Double.NaN)))
                        && node.propertyStream().allMatch(it -> isClean(it.getKey()))
                        && node.valueStream().allMatch(Ijson::isClean);
    }

    /** Fails with {@code notJSON}. */
    public static JsonNode read(byte[] octets) {
        String text =
                Utf8.decode(octets)
                        .orElseThrow(() -> RequestError.of("notJSON", "The body is not UTF-8"));
        try {
            JsonNode root = MAPPER.readTree(text);
            if (root.isMissingNode() || !isClean(root)) {
                throw RequestError.of(
                        "notJSON",
                        "The body is empty, or has a character or number that I-JSON forbids");
            }
            return root;
        } catch (JacksonException wrong) {
            throw RequestError.of("notJSON", wrong.getOriginalMessage());
        }
    }

    /**
     * Escapes surrogates, which is the form of stored identities, whose octets make their state.
     */
    public static byte[] write(JsonNode value) {
        return MAPPER.writeValueAsBytes(value);
    }
}
