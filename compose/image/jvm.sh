# shellcheck shell=bash
# JVM options, shared by a checkout, the image and the packages. DLSMS_JAVA_OPTS is appended to them.
#
# Deliberately not used:
# - A larger young generation: no measurable gain. A smaller initial one grows only after a full collection.
# - -XX:TrimNativeHeapInterval: the trimmed memory is soon in use again.
# - -XX:ArchiveRelocationMode=0, to share the AOT cache between nodes: slows startup.
# - Other JIT thresholds or priorities: compiling later delays full speed, compiling earlier slows the first seconds.
# - -XX:+AOTCompileEagerly, or a longer training run: more memory or a larger cache, but no faster warm-up.

# Huge pages cut startup by 30 ms and cost 5 MiB. They are skipped if the system disables them, to avoid a JVM warning.
ask_for_huge_pages() {
  local given
  read -r given 2>/dev/null </sys/kernel/mm/transparent_hugepage/enabled || return 0
  [[ $given == *'[never]'* ]] || jvm_options+=(-XX:+UseTransparentHugePages)
}

# Sets memory_mib to the memory of the machine, or to the lowest limit of this process's control groups. It is 0 if
# unknown. Usage: find_memory ROOT, where ROOT is the folder that has proc/ and sys/, and is empty except in tests.
find_memory() {
  local root=$1 kib=0 controllers group file limit
  local files=(memory.max memory/memory.limit_in_bytes)
  IFS=' ' read -r _ kib _ 2>/dev/null <"$root/proc/meminfo" || true
  memory_mib=$((kib / 1024))
  [[ -r $root/proc/self/cgroup ]] || return 0
  while IFS=: read -r _ controllers group; do
    while [[ $group == /?* && ${controllers:-memory} == memory ]]; do
      files+=("$group/memory.max" "memory$group/memory.limit_in_bytes")
      group=${group%/*}
    done
  done <"$root/proc/self/cgroup"
  for file in "${files[@]}"; do
    # Without a limit, the file contains "max" or a huge number.
    if read -r limit 2>/dev/null <"$root/sys/fs/cgroup/$file" && [[ $limit =~ ^[0-9]{1,15}$ ]]; then
      limit=$((limit >> 20))
      memory_mib=$((memory_mib == 0 || limit < memory_mib ? limit : memory_mib))
    fi
  done
}

# Sets heap to the maximum size for a process that holds the whole state. The default of two fifths leaves room for
# RocksDB, nginx and the trial restore of a backup. Only what the state needs is used. Usage: choose_heap ROOT
choose_heap() {
  find_memory "$1"
  local mib=$((memory_mib * 2 / 5))
  heap=${DLSMS_HEAP:-$((mib < 256 ? 256 : mib > 4096 ? 4096 : mib))m}
}

# Sets heap_mib from heap, or to 0 if that is not a size, which the JVM will then report.
convert_heap() {
  heap_mib=0
  [[ $heap =~ ^([0-9]{1,15})([kKmMgG]?)$ ]] || return 0
  local number=$((10#${BASH_REMATCH[1]}))
  case ${BASH_REMATCH[2]} in
    [gG]) heap_mib=$((number << 10)) ;;
    [mM]) heap_mib=$number ;;
    [kK]) heap_mib=$((number >> 10)) ;;
    *) heap_mib=$((number >> 20)) ;;
  esac
}

# Adds the options of a garbage collector. All collectors share one AOT cache. Usage: choose_collector NAME
choose_collector() {
  case $1 in
    serial)
      # Several nodes may share two cores, and this collector needs no threads or memory for concurrent work.
      # The young generation is fixed at 40 MB, or less in a small heap; the old generation grows as needed.
      jvm_options+=(-XX:+UseSerialGC "-Xmn$((heap_mib > 0 && heap_mib < 120 ? 20 : 40))m")
      ;;
    g1)
      jvm_options+=(
        -XX:+UseG1GC -Xmn32m -XX:ParallelGCThreads=1 -XX:ConcGCThreads=1 -XX:G1ConcRefinementThreads=0
        # Keeps free space, because G1 would mark the old generation every few seconds in a tight heap.
        -XX:MinHeapFreeRatio=60 -XX:MaxHeapFreeRatio=80
        # A node never unloads classes, and searching for unused ones would cause G1's longest pauses.
        -XX:-ClassUnloadingWithConcurrentMark
      )
      ;;
    *)
      echo "DLSMS_COLLECTOR is serial or g1, not $1" >&2
      exit 2
      ;;
  esac
}

# Sets the array jvm_options, the variable heap and the environment. Usage: set_jvm_options COMMAND NATIVE ARCHIVES,
# where NATIVE is the folder of native libraries, and ARCHIVES is the folder of dlsms.aot and tool.aot.
set_jvm_options() {
  # RocksDB and the JVM share two malloc arenas. With one arena per thread, memory would never be returned to the system.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
  # Otherwise RocksDB starts five processes to detect that musl isn't installed.
  compgen -G '/lib/ld-musl-*' >/dev/null || export ROCKSDB_MUSL_LIBC=${ROCKSDB_MUSL_LIBC:-false}
  heap=128m
  jvm_options=()
  local archive=$3/dlsms.aot collector=serial
  case $1 in
    node | recover | convert) # these apply the log to the whole state
      choose_heap ""
      collector=${DLSMS_COLLECTOR:-serial}
      ask_for_huge_pages
      ;;
    training) heap=256m ;;
    restore | verify) choose_heap "" ;;
    backup) ;;
    *)
      # Most commands finish before the C2 compiler would help. Using only C1 saves a third of the CPU time.
      archive=$3/tool.aot
      jvm_options+=(-XX:TieredStopAtLevel=1)
      ;;
  esac
  # The AOT cache holds linked classes and method profiles from a training run, and cuts a node's startup time to a
  # third. Replace it together with the jars, or the JVM may keep running the old classes.
  if [[ -f $archive ]]; then
    jvm_options+=("-XX:AOTCache=$archive")
  fi
  # Java can only tell whether standard input and output are a terminal, but progress goes to standard error.
  if [[ -t 2 ]]; then
    jvm_options+=(-Ddlsms.stderr.terminal=true)
  fi
  convert_heap
  choose_collector "$collector"
  jvm_options+=(
    # Saves a tenth of the heap. The AOT cache requires this option.
    -XX:+UseCompactObjectHeaders
    "-Xmx$heap" -Xms48m
    # An object that survives one collection is usually long-lived, so promote it instead of copying it again.
    -XX:MaxTenuringThreshold=1
    # A full collection leaves no garbage behind, so that it measures the live data.
    -XX:MarkSweepDeadRatio=0
    # Initial allocation buffer per thread. By default, each of the many startup threads would get 0.6 MB.
    -XX:TLABSize=64k
    # Limits inlining. Otherwise C2 recompiles the long call chains of Netty and gRPC for each of their methods, and
    # takes half of the CPU time in a node's first minutes under load.
    -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6
    # Avoids writing to a file in the temporary folder during GC pauses.
    -XX:-UsePerfData
    # Leak detection costs 2 % of the I/O thread. To enable it: -Dio.netty.leakDetection.level=simple
    -Dio.netty.leakDetection.level=disabled
    # Setting up Netty's flight recorder events adds 0.1 s to the first call. To record them:
    # -Dio.netty.jfr.enabled=true
    -Dio.netty.jfr.enabled=false
    # Uses the system's DNS resolver.
    -Dvertx.disableDnsResolver=true
    # Makes logs identical on every machine, and avoids loading other locale data.
    -Duser.language=en -Duser.country=US
    # Disables DNS caching. Setting this from the program instead would make the JVM scan all jars.
    "-Djava.security.properties=${BASH_SOURCE[0]%/*}/names.security"
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
    "-Djava.library.path=$2"
    -Xlog:disable -Xlog:all=warning:stderr '-Xlog:cds*=off:stderr' '-Xlog:aot*=off:stderr'
  )
}
