# Builds the program if that is needed, for ./culver and perf/launch. Sourced, not run; plain POSIX shell.

# is_stale ROOT JAR: whether the jar is missing, or older than a source file or pom below the root.
is_stale() {
    [ ! -f "$2" ] || [ -n "$(find "$1" \( -name target -o -name .git -o -name test \) -prune -o \
        \( -path '*/src/main/*' -o -name pom.xml \) -type f -newer "$2" -print 2>/dev/null | head -n 1)" ]
}

# build ROOT LOG: builds the program, and names each module as it begins. Maven's output goes to the log.
build() {
    (cd "$1" && ./mvnw -B -ntp -Dmaven.test.skip=true -Dspotless.check.skip package -pl standalone -am 2>&1 &&
        echo '[INFO] built') | {
        while IFS= read -r line; do
            printf '%s\n' "$line" >>"$2"
            case "$line" in
                '[INFO] built') exit 0 ;;
                '[INFO] Building '*'['*/*']')
                    module=${line#*Building }
                    printf '\nculver: [%s %s ' "${line##*\[}" "${module%% *}" >&2
                    ;;
            esac
        done
        exit 1
    }
}
