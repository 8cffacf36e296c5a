package io.culver.house;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** The classes of all modules, read once for all rules. */
final class ProjectClasses {
    /** Large, and not ours. The rules still see who uses them. */
    private static final Pattern GENERATED = Pattern.compile(".*/io/culver/proto/\\w+/v1/.*");

    private static final Pattern TESTS = Pattern.compile(".*(/test-classes/|-tests\\.jar).*");

    static final JavaClasses ALL =
            new ClassFileImporter()
                    .withImportOption(location -> !location.matches(TESTS))
                    .withImportOption(location -> !location.matches(GENERATED))
                    .importPackages("io.culver");

    private ProjectClasses() {}

    static void check(ArchRule rule) {
        rule.check(ALL);
    }
}
