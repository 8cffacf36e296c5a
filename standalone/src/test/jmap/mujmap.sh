# Puts mujmap on the path. Builds it once on a machine, without optimization, which would take much longer.
mujmap=${XDG_CACHE_HOME:-$HOME/.cache}/culver/mujmap-0.2.0
[ -x "$mujmap/bin/mujmap" ] ||
    CARGO_PROFILE_DEV_DEBUG=0 CARGO_INCREMENTAL=0 cargo install --quiet --debug --locked --root "$mujmap" mujmap@0.2.0
PATH=$mujmap/bin:$PATH
