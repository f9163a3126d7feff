# How the launchers of the release archive and of a checkout start the JVM. They set home, jdk and jdk_full (25.0.1) first.
# shellcheck shell=sh disable=SC2034,SC2154

# Without a locale, as in most containers and cron jobs, Java cannot open a file whose name is not ASCII.
export LANG="${LANG:-C.UTF-8}"

# The JVM warns about features that Netty, protobuf, JNA and JLine use.
quiet='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow'
# Histories and simulations are many small objects.
headers=-XX:+UseCompactObjectHeaders
# An archive of loaded classes, which only this version of the JVM can use.
archive=java-$jdk_full.archive

# train CLASS-PATH ARCHIVE [OPTION]: judges small histories and reads a wrong ordeal.yaml once, so that the classes for it are in the archive, which fits only
# where it was made. It only makes the start faster: where it cannot be made, the start goes without. Nothing else is run: classes of
# the other commands in the archive would have the JVM open every jar at each start. What the JVM learnt in that short run about
# which way code mostly goes is left out: the start is no faster with it, and simulations, of which it is not true, are 3 % slower.
train() {
  samples=$(mktemp -d "$2.XXXXXX") || return 0
  for seen in 1 null; do
    cat > "$samples/$seen.jsonl" <<END
{"time":1000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
{"time":2000,"process":0,"type":"ok","f":"write","key":"x"}
{"time":3000,"process":1,"type":"invoke","f":"read","key":"x"}
{"time":4000,"process":1,"type":"ok","f":"read","key":"x","value":$seen}
{"time":5000,"process":1,"type":"invoke","f":"write","key":"y","value":[1]}
{"time":6000,"process":1,"type":"ok","f":"write","key":"y"}
{"time":7000,"process":1,"type":"invoke","f":"write","key":"y","value":[1]}
{"time":8000,"process":2,"type":"invoke","f":"cas","key":"y","value":[[1],2]}
{"time":9000,"process":2,"type":"ok","f":"cas","key":"y"}
END
  done
  cat > "$samples/ordeal.yaml" <<END
name: store
nodes: many
ports: {client: 8000, peer: 9000}
start: [store, "{listen:client}", "{others:{id}={address:peer}}"]
links: proxy
raedy: tcp
leader: "http://{ip}:{client}/leader"
client: [client]
claims: {register: serial}
END
  # Adapters are machine code, and machines with other processors may share a home directory.
  untaught='-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:-AOTAdapterCaching'
  # Word splitting is what separates the options.
  # shellcheck disable=SC2086
  "$jdk/bin/java" $untaught "-XX:AOTCacheOutput=$samples/archive" $quiet $headers ${3:-} -cp "$1" dev.ordeal.cli.Training \
    "$samples/1.jsonl" "$samples/null.jsonl" "$samples/ordeal.yaml" > /dev/null 2>&1 < /dev/null || rm -f "$samples/archive"
  # Other commands see the whole archive or none. An empty one says that it was tried.
  touch "$samples/archive"
  mv -f "$samples/archive" "$2"
  rm -rf "$samples"
}

# train_runs CLASS-PATH ARCHIVE: a second archive beside that one, with what plans, judges and reports a run, and what lists and prints.
train_runs() { train "$1" "$2.runs" -Dordeal.training.runs=true; }

# overridden OPTION: whether the user's options, in $asked, set this -XX option too, or conflict with it.
overridden() {
  flag=${1#-XX:}
  flag=${flag#[+-]}
  flag=${flag%%=*}
  case $flag in
    # The JVM refuses two collectors. A file of options may choose one, too.
    Use*GC)
      for collector in Serial Parallel G1 Z Shenandoah Epsilon; do
        case $asked in *-XX:+Use"$collector"GC*) return 0 ;; esac
      done
      case " $asked" in *-XX:+AggressiveHeap* | *-XX:Flags=* | *-XX:VMOptionsFile=* | *' @'*) return 0 ;; esac ;;
    # It must come before our diagnostic options, and may be repeated.
    UnlockDiagnosticVMOptions) return 1 ;;
    TieredStopAtLevel)
      case $asked in *-XX:-TieredCompilation* | *-XX:CompilationMode=*) return 0 ;; esac ;;
  esac
  case $asked in *-XX:"$flag"=* | *-XX:[+-]"$flag"*) return 0 ;; esac
  return 1
}

# classify_inputs ARGUMENT…: sets inputs by the files and directories that the arguments name. It is "batch" for 20 to 500 files of
# less than 32 KB each, else "short" if every file has less than 8 MB, and else "long".
classify_inputs() {
  inputs=long
  for word; do
    shift
    case $word in
      -) return ;;
      /*) if [ -e "$word" ]; then set -- "$@" "$word"; fi ;;
      *) if [ -e "./$word" ]; then set -- "$@" "./$word"; fi ;;
    esac
  done
  if [ $# -eq 0 ] || ! are_smaller_than 8192 "$@"; then return; fi
  inputs=short
  if [ $# -eq 1 ] && [ -f "$1" ]; then return; fi
  count=$(find -L "$@" -type f 2> /dev/null | wc -l)
  if [ "$count" -ge 20 ] && [ "$count" -le 500 ] && are_smaller_than 32 "$@"; then inputs='batch'; fi
}

# are_smaller_than KB PATH…: whether there are only regular files of less than this size.
are_smaller_than() {
  blocks=$((2 * $1))
  shift
  [ -z "$(find -L "$@" ! -type d ! \( -type f -size "-$blocks" \) -print -quit 2> /dev/null)" ]
}

# start CLASS-PATH ARCHIVE ARGUMENT…: becomes the command line.
start() {
  class_path=$1 classes=$2
  shift 2
  asked="${ORDEAL_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}"
  # Simulations drop what they make right away, on every core: the collector that has the least to do with each reference.
  # The compiler inlines and unrolls less: it takes half of the first minute otherwise. In other commands it begins later, because
  # it would take half of a short one.
  tuning='-XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=20000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=600000'
  case "${1:-} ${2:-}" in
    'sim '* | 'shrink '* | 'nightly '* | 'planted-bugs '* | 'bench sim')
      tuning='-XX:+UseParallelGC -XX:InlineSmallCode=1000 -XX:LoopUnrollLimit=20' ;;
  esac
  # Without the second compiler, code need not collect a profile for it, which takes a third of a command that lasts a few seconds.
  brief='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:C1MaxInlineSize=12 -XX:C1MaxInlineLevel=3'
  # Most checks are short too, but even a tiny history may need a long search. So the second compiler takes only the hottest code, and
  # does without a profile. A batch of tiny histories consists of code that never gets that hot.
  unprofiled='-XX:+UseSerialGC -XX:C1MaxInlineSize=12 -XX:C1MaxInlineLevel=3 -XX:+UnlockDiagnosticVMOptions
    -XX:-C1ProfileBranches -XX:-C1ProfileCalls -XX:-C1ProfileVirtualCalls -XX:-C1ProfileInlinedCalls -XX:-C1ProfileCheckcasts
    -XX:Tier4InvocationThreshold=1000000 -XX:Tier4MinInvocationThreshold=100000 -XX:Tier4CompileThreshold=1500000 -XX:Tier4BackEdgeThreshold=3000000'
  # A run in virtual time happens in another JVM. This one only plans it and judges a short history, which the second compiler never repays.
  case "$* " in
    'try '* | 'explore '* | 'retest '* | 'bisect '* | 'bench explore '* | 'bench virtual '* | 'run '*--cluster[\ =]virtual\ * | 'run '*--cluster[\ =]*jvm\ *)
      tuning='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' ;;
    # At a thousand operations a second or more, the runner itself has hot loops.
    'run '*--rate[\ =][0-9][0-9][0-9][0-9]*) tuning=-XX:+UseSerialGC ;;
    # The check of a long history needs the second compiler, and so does the simulator.
    'run '*--time[\ =][0-9][0-9][0-9]* | 'run '*--time[\ =][2-9]m* | 'run '*--time[\ =][0-9][0-9]m* | 'run '*[0-9]h\ * | 'run '*--cluster[\ =]sim\ *) ;;
    # A short run on real nodes shares the cores with them. It has much code and no hot loop, so compiling is a large part of its work.
    'run '*) tuning=$brief ;;
    # These only list or print.
    ' ' | *' --help ' | '--help ' | '-h ' | 'help '* | 'results list '* | 'results compare '* | 'results prune '* | 'systems '* | 'cache '* \
      | 'init '* | 'schema '* | 'completion '* | 'classpath '* | 'doctor '*) tuning=$brief ;;
    # Whoever sets a time limit expects a long search, also in a short history.
    'check '*--time-limit* | 'verify '*--time-limit*) ;;
    'check '* | 'verify '* | 'timing '*)
      classify_inputs "$@"
      case $inputs in batch) tuning=$brief ;; short) tuning=$unprofiled ;; esac ;;
  esac
  case "$* " in
    # The check of a history starts sooner with the smaller archive.
    'check '*--model* | '--version ' | '-V ') ;;
    *) if [ -s "$classes.runs" ]; then classes=$classes.runs; fi ;;
  esac
  # Huge pages, where Linux gives them to whoever asks.
  { read -r pages < /sys/kernel/mm/transparent_hugepage/enabled; } 2> /dev/null || pages='[never]'
  case $pages in *'[never]'*) ;; *) tuning="$tuning -XX:+UseTransparentHugePages" ;; esac
  defaults=$tuning tuning=''
  for option in $defaults; do overridden "$option" || tuning="$tuning $option"; done
  # The command in messages: only the name, if the PATH contains it. ordeal-docker passes its own name.
  case ":$PATH:" in *":${0%/*}:"*) program=${0##*/} ;; *) program=$0 ;; esac
  set -- -cp "$class_path" -Dordeal.home="$home" -Dordeal.program="${ORDEAL_PROGRAM:-$program}" -Dlogback.configurationFile=logback-ordeal.xml -Dslf4j.internal.verbosity=ERROR dev.ordeal.cli.Ordeal "$@"
  # Java can tell whether its standard output is a terminal, but not its standard error.
  if [ -t 2 ]; then set -- -Dordeal.stderr.terminal=true "$@"; fi
  # An archive that does not fit is passed over without a word. The JVM refuses one beside these options.
  case $asked in *-Xshare* | *-XX:Shared* | *-XX:AOT* | *-XX:ArchiveClasses*) classes='' ;; esac
  if [ -s "$classes" ]; then
    set -- -XX:AOTCache="$classes" -Xlog:aot=off -Xlog:cds=off -Xlog:class+path=off "$@"
  fi
  # Word splitting is what separates the options.
  # shellcheck disable=SC2086
  exec "$jdk/bin/java" $quiet $headers $tuning ${ORDEAL_JAVA_OPTS:-} "$@"
}
