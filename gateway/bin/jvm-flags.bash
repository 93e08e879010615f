# Read by the launcher: chooses the JVM flags that differ by command and by machine. Those of all processes are in jvm.options.
# shellcheck shell=bash disable=SC2034,SC2154 # The variables are shared with the launcher.

# Sets the array `words`. It uses no here-string, for which bash before 5.1 needs a writable temporary folder.
split_into_words() { read -ra words < <(printf '%s\n' "$1"); }

# Sets `own` to the operator's JVM flags, with those of the files that they name. Java lets the flags of this script win.
read_own_flags() {
  local word words line
  own=" ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-} "
  if [[ $own == *@* || $own == *VMOptionsFile=* ]]; then
    split_into_words "${own//[\"\'$'\n']/ }"
    for word in "${words[@]}"; do
      word=${word/#-XX:VMOptionsFile=/@}
      [[ $word == @* && -f ${word#@} ]] || continue
      while read -r line || [[ -n $line ]]; do own+="${line%%#*} "; done <"${word#@}"
    done
  fi
  own=${own//[\"\'[:space:]]/ }
}

collector='-XX:\+Use(G1|Z|Parallel|Shenandoah)GC'
largest_heap='-Xmx|-XX:(MaxHeapSize|M(ax|in)RAMPercentage|ErgoHeapSizeLimit)='
first_heap='-Xm[sn]|-XX:((Initial|Min|SoftMax)HeapSize|InitialRAMPercentage|(Max)?NewSize)='
heap_below_100m='(-Xmx|-XX:MaxHeapSize=)([0-9]{1,2}[mM]|[0-9]{1,5}[kK]|[0-9]{1,8}) '
operator_sets() { [[ $own =~ $1 ]]; }

# The operator's heap and collector are for the services. They stay in the environment, since a command may start a service.
cancel_own_flags() {
  if operator_sets "$collector"; then flags+=(-XX:-Use{G1,Z,Parallel,Shenandoah}GC); fi
  if operator_sets "$first_heap"; then flags+=(-Xms48m -Xmn16m -XX:SoftMaxHeapSize=48m); fi
}

large_machine() {
  local kib=0
  if [[ -r /proc/meminfo ]]; then read -r _ kib _ </proc/meminfo; fi
  ((kib >= 32 << 20)) || operator_sets -XX:MaxRAM=
}

# Whether the heap may reach 8 GiB, with several processors. Java is asked, as it knows the container's limits.
large_heap() {
  local word words sizes=(-XX:+IgnoreUnrecognizedVMOptions -XX:+PrintCommandLineFlags) sizing="^($largest_heap|-XX:(MaxRAM|ActiveProcessorCount)=)"
  split_into_words "- $own"
  for word in "${words[@]}"; do
    if [[ $word =~ $sizing ]]; then sizes+=("$word"); fi
  done
  [[ $(JAVA_TOOL_OPTIONS='' JDK_JAVA_OPTIONS='' "$jdk/bin/java" "${sizes[@]}" -Xms8m -version 2>/dev/null) =~ :MaxHeapSize=([0-9]+).*UseG1GC ]] &&
    ((BASH_REMATCH[1] >= 8 << 30))
}

# docs/develop/decisions/0039-warm-up-and-compiler-flags.md has the reasons and the measurements.
compiler_flags() {
  local flag
  for flag in FreqInlineSize=100 InlineSmallCode=1000 MinInlineFrequencyRatio=0 MaxInlineSize=40 Tier2ProfileDelayFactor=10; do
    operator_sets "-XX:${flag%=*}=" || flags+=("-XX:$flag")
  done
  # A compiler thread that started later would inherit the priority of whichever compiler started it.
  operator_sets UseDynamicNumberOfCompilerThreads || flags+=(-XX:-UseDynamicNumberOfCompilerThreads)
}

gateway_flags() {
  compiler_flags
  # By default, Java wakes four times a second to look for unused locks.
  operator_sets -XX:AsyncDeflationInterval= || flags+=(-XX:AsyncDeflationInterval=5000)
  if large_machine; then
    # The cache and 32-bit references need a heap below 32 GiB.
    operator_sets "$largest_heap|$first_heap" || flags+=(-XX:ErgoHeapSizeLimit=28g)
    if ! operator_sets "$collector|-XX:\+UseSerialGC" && large_heap; then
      flags+=(-XX:-UseSerialGC -XX:+UseG1GC)
      operator_sets "$first_heap" || flags+=(-Xms512m)
      return
    fi
  fi
  if operator_sets "$collector|$first_heap|-XX:NewRatio="; then return; fi
  flags+=(-XX:NewSize=32m)
  # By default, a full collection leaves some garbage in place, which then counts as in use.
  operator_sets -XX:MarkSweepDeadRatio= || flags+=(-XX:MarkSweepDeadRatio=0)
  # A full collection would otherwise enlarge the young generation, and could not shrink the heap below a 64th of the memory.
  # Java does not start unless the objects of the cache fit into the first old generation.
  operator_sets "$heap_below_100m" || flags+=(-XX:MaxNewSize=32m -Xms64m)
}

sidecar_flags() {
  flags+=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=32m -Xss512k)
  operator_sets "$collector|$first_heap" || flags+=(-Xms16m -Xmn4m)
  operator_sets "$collector|$first_heap|-XX:SurvivorRatio=" || flags+=(-XX:SurvivorRatio=2)
  operator_sets "$collector|$first_heap|$largest_heap" || flags+=(-Xmx48m)
}

# Short commands have a small cache of their own. They leave out the module flags of jvm.options, which only Hazelcast needs
# and with which Java cannot take its module graph from the cache.
command_options() {
  local line
  options=('-Dpicocli.converters.excludes=java.(sql|time).*' -Dpicocli.disable.closures=true)
  while read -r line; do
    if [[ $line == -* && $line != --add-* ]]; then options+=("$line"); fi
  done <"$bin/jvm.options"
}

# A call of the API ends before most compiled code would pay off: compile methods late, loops early, and inline little.
compile_little=(
  -XX:Tier3InvocationThreshold=800 -XX:Tier3MinInvocationThreshold=20 -XX:Tier3CompileThreshold=4000
  -XX:Tier3BackEdgeThreshold=16000 -XX:C1MaxInlineSize=12 -XX:C1MaxInlineLevel=2
)

# Small processes compile with C1 only and have small heaps. The gateway limits its first young generation:
# Java sizes it by the machine's memory and soon touches all of it (100 MiB on a machine with 24 GiB), even when idle.
# The gateway, the sidecar and short commands each have a cache of their own, since Java links all classes of a cache.
#
# ArchiveRelocationMode=0 maps the cache at its preferred address. By default Java maps it at a random address and so modifies
# nearly all of its pages, 60 MiB that processes cannot share; with it a sidecar needs 27 MiB less. If the address is taken, Java
# relocates the cache anyway.
role_flags() {
  case $1 in
    gateway | sidecar)
      flags=(-XX:+UnlockDiagnosticVMOptions)
      "$1_flags"
      # glibc keeps what the compilers and TLS have freed. With another C library, Java would warn of the flag.
      if [[ $OSTYPE == linux-gnu* ]] && ! operator_sets -XX:TrimNativeHeapInterval=; then flags+=(-XX:TrimNativeHeapInterval=5000); fi
      if operator_sets "$collector"; then flags+=(-XX:-UseSerialGC); fi
      ;;
    director) flags=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=16m -Xms12m -Xmn4m -Xmx64m) ;;
    *) flags=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=32m -Xmx128m) ;;
  esac
  [[ $1 == gateway || $1 == sidecar ]] || cancel_own_flags
  case $verb in
    validate | reload | store | apply | diff) flags+=(-Xmx1g) ;; # they read files of up to 16 MiB
    get | export | describe | delete | token) flags+=(-Xmx1g) ;; # they hold lists of 100,000 tokens
  esac
  options=("@$bin/jvm.options") classpath=$jar
  if [[ $1 == command ]]; then
    command_options
    cache=$command_cache
  elif [[ $1 == sidecar ]]; then
    cache=$sidecar_cache
  fi
  if [[ $1 == gateway || $1 == sidecar || $1 == command ]] && trained "$cache" && [[ -s $cache ]]; then
    flags+=(-XX:AOTCache="$cache" -Xlog:aot=off -Xlog:cds=off)
    flags+=(-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
    if [[ $1 == command ]]; then
      classpath=$cache.jar
      flags+=(-XX:-AOTReplayTraining)
      case $verb in
        init | validate | schema | reload | certificate | store | password) classpath+=:$jar ;; # they need more libraries
        *) flags+=("${compile_little[@]}") ;;
      esac
    fi
  fi
  # A container with a read-only root has no writable /tmp, but it has shared memory. Commands follow the same rule, and so
  # find the gateway's socket there.
  if [[ ! -w /tmp && -w /dev/shm ]] && ! operator_sets '-Djava\.io\.tmpdir='; then flags+=(-Djava.io.tmpdir=/dev/shm); fi
  flags+=("${tree_flags[@]}" -Dio.netty.leakDetection.level=disabled -Dusher.launcher="$self")
}
