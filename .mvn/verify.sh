# Refuses "./mvnw verify" in a read-only checkout, and ends it with a line on what it left out. Sourced by ./mvnw; plain POSIX shell.

# Whether the arguments ask for verify, and choose no profile, module or test.
culver_is_plain_verify() {
    case " $* " in
        *' -P'* | *' -pl'* | *' --projects'* | *' --activate-profiles'* | *' -Dtest='* | *' -Dit.test='*) return 1 ;;
        *' verify '*) return 0 ;;
        *) return 1 ;;
    esac
}

if [ "${CULVER_MVNW_PARENT:-}" != "$PPID" ] && culver_is_plain_verify "$@"; then
    if [ ! -w "$(dirname "$0")" ]; then
        echo "culver: cannot build, because the checkout is read-only; copy it to a directory of your own" >&2
        exit 1
    fi
    CULVER_MVNW_PARENT=$$ sh "$0" "$@" || exit
    echo 'Left out: linters, packages, slow and integration tests (./mvnw -Plint,slow verify), and the proofs (.ci/run all).'
    exit 0
fi
