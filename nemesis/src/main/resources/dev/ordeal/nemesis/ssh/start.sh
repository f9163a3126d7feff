# Starts Ordeal's helper on a host. The host's sh reads this from the SSH connection, after a line that sets `parent`.
# It is one compound command, so sh has read all of it before the helper's bytes follow on the same input.
{
  directory=$(mktemp -d "${parent:-${TMPDIR:-/var/tmp}}/ordeal-host-XXXXXXXX") || exit
  # If the helper is killed, it leaves the layers of its overlays, which belong to root.
  trap 'rm -rf "$directory" 2> /dev/null || sudo -n rm -rf "$directory"' EXIT
  trap 'exit 1' HUP INT PIPE TERM
  # The empty line ends a banner that has no line break.
  printf '\nordeal-host: %s %s %s\n' "$(uname -s)" "$(uname -m)" "$directory"
  timeout 15 sh -c 'read -r size && head -c "$size"' > "$directory/ordeal-helper" || exit
  chmod 700 "$directory/ordeal-helper"
  if [ ! -x "$directory/ordeal-helper" ]; then
    echo "programs cannot run in $directory, which may be mounted with noexec" >&2
    exit 1
  fi
  sudo=
  [ "$(id -u)" = 0 ] || sudo='sudo -n'
  # shellcheck disable=SC2046 # Each group is an argument.
  $sudo "$directory/ordeal-helper" host "$directory" $$ "$(id -u)" $(id -G)
  exit
}
