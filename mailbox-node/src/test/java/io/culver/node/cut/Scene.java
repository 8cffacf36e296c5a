package io.culver.node.cut;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An operation in a prepared {@link World}. Its steps are lines as for {@link World#run}. */
final class Scene {
    /** How a scene differs from the usual one. */
    enum Trait {
        /**
         * It works on many things. Each is as before or as after, and a repetition does the rest.
         */
        MANY,

        /** A repetition takes effect again, as the manual says. */
        EACH_TIME,

        /** Its caller is no HTTP front end, so its errors do not tell whether it has written. */
        NO_STATUS,

        /** It succeeds also if some things have failed, and its result names them. */
        REPORTS,

        /** Two runs at once are two. Only the queue of tasks makes them one. */
        ALONE,

        /** It changes nothing that is compared. */
        UNSEEN,

        /** It answers before any write, so there is nothing to cut. */
        UNCUT,

        BUCKET,
        /** The nodes have a file of master keys. Only in memory. */
        MASTER_KEYS,
        SIGN_ON
    }

    final String name;
    final Step operation;
    final List<Step> preparation = new ArrayList<>();
    final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    /** What the caller does next, while a paused node still has the request. */
    Step sequel = (_, _) -> {};

    /** If it begins with an operation of its own, that one. It may have run without the rest. */
    Optional<Step> firstHalf = Optional.empty();

    /** The things that may be between before and after, until the operation is repeated. */
    Predicate<String> isGradual = _ -> false;

    /** The things that may differ for good. The scene says why that does no harm. */
    Predicate<String> isLeft = _ -> false;

    Scene(String name, Step operation) {
        this.name = name;
        this.operation = operation;
    }

    static Scene of(String line) {
        return new Scene(line, Step.of(line));
    }

    Scene after(String... lines) {
        Stream.of(lines).map(Step::of).forEach(preparation::add);
        return this;
    }

    Scene after(Step step) {
        preparation.add(step);
        return this;
    }

    Scene then(String... lines) {
        sequel = (world, node) -> Stream.of(lines).forEach(it -> world.run(node, it));
        return this;
    }

    Scene beginningAs(String line) {
        firstHalf = Optional.of(Step.of(line));
        return this;
    }

    Scene with(Trait... more) {
        traits.addAll(List.of(more));
        return this;
    }

    /**
     * @param why no user can notice it, or learns nothing wrong from it
     */
    Scene gradually(String things, String why) {
        requireReason(why);
        isGradual = Pattern.compile(things).asPredicate();
        return this;
    }

    /**
     * @param why no user can notice it
     */
    Scene leaving(String things, String why) {
        requireReason(why);
        isLeft = Pattern.compile(things).asPredicate();
        return this;
    }

    private static void requireReason(String why) {
        if (!why.endsWith(".")) {
            throw new IllegalArgumentException(
                    "an exemption says in a sentence why no user can notice it");
        }
    }

    /** The words of its command. */
    String command() {
        return name.replaceFirst("^\\S+: ", "").replaceFirst(" *\\{.*", "");
    }
}
