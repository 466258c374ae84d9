# shellcheck shell=bash
# Options of the JVM, the same from a checkout, in the image and in the packages. DLSMS_JAVA_OPTS comes after them.
#
# Measured and not used, because they gained nothing certain: 24 or 56 MB more for short-lived objects; returning native
# memory every 10 s (-XX:TrimNativeHeapInterval; it is in use again before the next time); an archive that nodes of one
# machine share (-XX:ArchiveRelocationMode=0; a start takes 50 ms longer); compiling methods later
# (-XX:CompileThresholdScaling=4; a start takes 100 ms less, but five nodes on two cores reach their full speed half a
# minute later). G1 needs a third less memory under full load and has shorter pauses, but in one trial it cost a fifth of
# the throughput. A trial run with 15 or 30 s of full load doesn't speed up a node's first ten seconds, and its archive
# takes 7 MiB more. Starting with 8 MB for short-lived objects and without huge pages saves an idle node 8 MiB, but that
# part of the heap then grows only after a full collection.

# A start takes 30 ms less, for 5 MiB more. The JVM warns if the system never provides huge pages.
ask_for_huge_pages() {
  local given
  read -r given 2>/dev/null </sys/kernel/mm/transparent_hugepage/enabled || return 0
  [[ $given == *'[never]'* ]] || jvm_options+=(-XX:+UseTransparentHugePages)
}

# Sets the array jvm_options, the variable heap and the environment. Usage: set_jvm_options COMMAND NATIVE ARCHIVES,
# the last two being folders: of native libraries, and of dlsms.aot and tool.aot
set_jvm_options() {
  # RocksDB and the JVM share two arenas of native memory. With one arena per thread, memory would never be given back.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
  # RocksDB would start five programs to find out that musl isn't installed.
  compgen -G '/lib/ld-musl-*' >/dev/null || export ROCKSDB_MUSL_LIBC=${ROCKSDB_MUSL_LIBC:-false}
  heap=128m
  jvm_options=()
  local archive=$3/dlsms.aot
  case $1 in
    node | recover) # both apply the log to the whole state
      heap=${DLSMS_HEAP:-256m}
      ask_for_huge_pages
      ;;
    training) heap=256m ;;
    backup | restore | verify) ;;
    *)
      # Most commands end before the JVM's second compiler would help. This takes a third less processor time.
      archive=$3/tool.aot
      jvm_options+=(-XX:TieredStopAtLevel=1)
      ;;
  esac
  # An archive of loaded and linked classes and of profiles of their methods, recorded by a trial run in each build. A
  # node starts in a third of the time. With other jars than those it was made from, the JVM ignores it.
  if [[ -f $archive ]]; then
    jvm_options+=("-XX:AOTCache=$archive")
  fi
  jvm_options+=(
    # Several nodes may share two cores, so no threads and memory for concurrent collection. Headers: the same state
    # takes a tenth less heap. The archive needs both options.
    -XX:+UseSerialGC -XX:+UseCompactObjectHeaders
    # Short-lived objects get 40 MB however large the heap is; the rest grows as needed.
    "-Xmx$heap" -Xms48m -Xmn40m
    # An object that survives one collection usually lives long, so it isn't copied again and again.
    -XX:MaxTenuringThreshold=1
    # Heap that each thread gets at first. The JVM would give 0.6 MB to each of the many threads of a start.
    -XX:TLABSize=64k
    # The second compiler inlines less than usual. Otherwise it compiles the long call chains of Netty and gRPC again for
    # each of their methods, and takes half of the processor time in a node's first minutes under load.
    -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6
    # No file is written in the temporary folder during pauses.
    -XX:-UsePerfData
    # Tracking lost buffers took 2 % of the I/O thread. To look for them: -Dio.netty.leakDetection.level=simple
    -Dio.netty.leakDetection.level=disabled
    # Preparing events for the flight recorder takes 0.1 s of the first call. To record them:
    # -Dio.netty.jfr.enabled=true
    -Dio.netty.jfr.enabled=false
    # All names are resolved by the system.
    -Dvertx.disableDnsResolver=true
    # Nodes log the same on every machine and load no tables of another language.
    -Duser.language=en -Duser.country=US
    # The JVM asks for the address of a name each time. Set later, by the program, it would make the JVM search all
    # libraries.
    "-Djava.security.properties=${BASH_SOURCE[0]%/*}/names.security"
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
    "-Djava.library.path=$2"
    -Xlog:disable -Xlog:all=warning:stderr '-Xlog:cds*=off:stderr' '-Xlog:aot*=off:stderr'
  )
}
