# The search for a JDK, for the launcher of a checkout and for .ci/newest-jdk. It sets jdk, jdk_version (25) and jdk_full (25.0.1).
# The version is read from the file "release"; starting a JVM to ask for it would take longer than the whole launcher.
# shellcheck shell=sh disable=SC2034

oldest=25   # what the sources need
enough=25   # stop looking at the first of these

jdk='' jdk_version=0 jdk_full=''

# consider FOLDER: takes it if it is a JDK that is newer than the best so far.
consider() {
  [ "$jdk_version" -lt "$enough" ] && [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
  full=''
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=*) full=${line#JAVA_VERSION=}; full=${full#\"}; full=${full%\"}; break ;;
    esac
  done < "$1/release"
  major=${full%%[!0-9]*}
  if [ "${major:-0}" -ge "$oldest" ] && [ "$major" -gt "$jdk_version" ]; then
    jdk=$1 jdk_version=$major jdk_full=$full
  fi
}

consider_installed_jdks() {
  if [ -n "${JAVA_HOME:-}" ]; then consider "$JAVA_HOME"; fi
  if [ "$jdk_version" -lt "$enough" ]; then
    java=$(command -v java) && java=$(readlink -f "$java" 2>/dev/null) && consider "${java%/bin/java}"
  fi
  if [ "$jdk_version" -lt "$enough" ]; then
    # JAVA21_HOME, JAVA_HOME_25_X64 and similar variables
    others=$(env | sed -n 's/^JAVA[A-Z0-9_]*=\(\/.*\)/\1/p')
    IFS='
'
    for other in $others; do consider "$other"; done
    unset IFS
    for other in /usr/lib/jvm/* /usr/java/* /opt/java/* /opt/jdk* /opt/*/jdk* "${HOME:-}"/.sdkman/candidates/java/* \
        "${HOME:-}"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
      consider "$other"
    done
  fi
}
