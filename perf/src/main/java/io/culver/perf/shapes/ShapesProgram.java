package io.culver.perf.shapes;

import io.culver.perf.server.CulverBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** {@code perf/shapes [REGEX [CHECKOUT]]}. */
public final class ShapesProgram {
    private ShapesProgram() {}

    /**
     * Exits with 1 if a shape fails.
     *
     * @param arguments the root of the project, an empty directory, and those of the command
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length > 4 || (arguments.length > 2 && arguments[2].startsWith("-"))) {
            System.err.println("usage: perf/shapes [REGEX [CHECKOUT]]");
            System.exit(2);
        }
        Predicate<String> isChosen =
                Pattern.compile(arguments.length > 2 ? arguments[2] : "").asPredicate();
        CulverBuild build = CulverBuild.of(Path.of(arguments[arguments.length > 3 ? 3 : 0]));
        Shapes.Result result =
                Shapes.run(build, Path.of(arguments[1]), isChosen, System.out::println);
        result.faults().forEach(it -> System.out.println("FAILED " + it));
        System.out.println(result.tried() + " shapes, " + result.faults().size() + " failed");
        System.exit(result.faults().isEmpty() && result.tried() > 0 ? 0 : 1);
    }
}
