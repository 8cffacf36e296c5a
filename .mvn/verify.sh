# Runs "./mvnw verify" in turn with the builds of ./culver and perf/, and keeps its output short. Sourced by ./mvnw;
# plain POSIX shell.

# Whether the arguments ask for verify, and choose no profile, module or test.
culver_is_plain_verify() {
    case " $* " in
        *' -P'* | *' -pl'* | *' --projects'* | *' --activate-profiles'* | *' -Dtest='* | *' -Dit.test='*) return 1 ;;
        *' verify '*) return 0 ;;
        *) return 1 ;;
    esac
}

# Copies Maven's output to descriptor 3. Prints all but its routine lines, and of these the modules and the results.
culver_shorten() {
    while IFS= read -r line; do
        printf '%s\n' "$line" >&3
        case "$line" in
            '[INFO] Tests run: '*'Time elapsed'*) ;;
            '[INFO] Building '*'['*/*']' | '[INFO] Tests run: '* | '[INFO] culver-'*' ...'* | '[INFO] BUILD '* | '[INFO] Total time'*)
                printf '%s\n' "$line"
                ;;
            '[INFO]'*) ;;
            *) printf '%s\n' "$line" ;;
        esac
    done
}

# The tools have only slow tests, and would be compiled last, on one core. With a third thread, no module that others
# need waits for one that they do not.
culver_verify() {
    rm -rf "$culver_root"/*/target/surefire-reports "$culver_root/target/verify.passed"
    {
        CULVER_MVNW_IS_INNER=1 sh "$0" -B -ntp --threads=3 -pl '!perf,!faults' -Dmaven.test.redirectTestOutputToFile=true "$@" 2>&1 &&
            mkdir -p "$culver_root/target" && : >"$culver_root/target/verify.passed"
    } | culver_shorten 3>"$culver_root/target/builds/verify.log"
    if ! rm "$culver_root/target/verify.passed" 2>/dev/null; then
        "$JAVA_HOME/bin/java" "$culver_root/house/src/main/java/io/culver/house/FailedTests.java" "$culver_root"/*/target/surefire-reports
        echo "The whole output of Maven is in target/builds/verify.log."
        return 1
    fi
    echo 'Left out: format, linters, packages, tools, slow and integration tests (./mvnw -Plint,slow verify), and the proofs (.ci/run all).'
}

# Maven runs in a second ./mvnw, which gets here, too.
if [ "${CULVER_MVNW_IS_INNER:-}" = 1 ]; then
    unset CULVER_MVNW_IS_INNER
elif culver_is_plain_verify "$@"; then
    culver_root=$(cd "$(dirname "$0")" && pwd -P)
    . "$culver_root/.mvn/build.sh"
    require_writable "$culver_root"
    {
        lock_checkout
        culver_verify "$@"
    } 9>>"$culver_root/target/builds/lock"
    exit
fi
