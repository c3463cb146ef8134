# shellcheck shell=bash disable=SC2154
# The secret store's part of the launcher, bin/pawl, which sources this file.

# For `pawl exec`, a second launcher runs the JVM, which writes a script to a pipe. That script exports the
# secrets and replaces this process with the command. The command inherits none of the launcher's
# variables, options or file descriptors.
if [ "${1:-}" = exec ] && [ -z "${PAWL_EXEC_PIPE:-}" ]; then
  set +o xtrace +o verbose +o allexport # Each would reveal the script.
  [ $$ != 1 ] || trap 'exit 143' TERM   # A container's first process ignores a signal without a handler.
  { PAWL_EXEC_SCRIPT=$(PAWL_EXEC_PIPE=/dev/fd/98 "$BASH" "$pawl_launcher" "$@" 98>&1 >&97); } 97>&1 || exit
  unset -f add_plugin_options
  unset pawl_launcher
  eval "$PAWL_EXEC_SCRIPT"
  exit
fi

add_node_options() {
  local cores young
  # The allocation rate scales with the core count, so size the young generation by cores rather than by RAM.
  # It starts small, because even an idle node touches all of it, and grows with the heap.
  cores=$(getconf _NPROCESSORS_ONLN)
  young=$((8 * (cores < 2 ? 2 : cores > 4 ? 4 : cores)))
  options+=(-XX:+ExitOnOutOfMemoryError -XX:MaxNewSize=$((4 * young))m)
  [[ ${PAWL_JAVA_OPTS:-} =~ -Xms|-Xmn|NewSize ]] || options+=(-XX:NewSize="$young"m -Xms$((young + 64))m)
  # Standard output may carry the audit log, so the JVM's own messages go to standard error.
  options+=(-XX:+DisplayVMOutputToStderr -Xlog:all=off:stdout '-Xlog:all=warning,cds*=off:stderr')
  # Ignore a corrupted class data archive. Short commands skip this checksum.
  options+=(-XX:+VerifySharedSpaces)
  # Otherwise, loading the classes would trigger full collections.
  options+=(-XX:MetaspaceSize=128m)
  # A secret store is rarely busy enough for the compilers' defaults (ADR 0078). Compile a method after
  # fewer calls, and inline less, which makes each compilation cheaper.
  options+=(-XX:Tier3InvocationThreshold=60 -XX:Tier0InvokeNotifyFreqLog=5)
  options+=(-XX:Tier4InvocationThreshold=1000 -XX:Tier3InvokeNotifyFreqLog=8)
  options+=(-XX:MaxInlineLevel=5 -XX:FreqInlineSize=70 -XX:InlineSmallCode=600)
  # With two cores or fewer, CompletableFuture would start a thread for every task.
  options+=(-Djava.util.concurrent.ForkJoinPool.common.parallelism=4)
  # The node's limits assume a heap of at least 512 MB. The JVM's default, a quarter of the RAM, would
  # leave a 1 GB container with little more than the young generation.
  options+=(-XX:MaxRAMPercentage=50)
  options+=(-Dio.netty.leakDetection.level=disabled -Dorg.apache.ratis.thirdparty.io.netty.leakDetection.level=disabled)
  # Netty unpacks native libraries too, and has the same trouble with a /tmp mounted noexec.
  if [ -n "${ROCKSDB_SHAREDLIB_DIR:-}" ]; then
    options+=(-D{,org.apache.ratis.thirdparty.}io.netty.native.workdir="$ROCKSDB_SHAREDLIB_DIR")
  fi
  # With its default number of arenas, glibc retains up to 200 MB more of the memory RocksDB frees.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
  # Writes chase pointers through the heap and RocksDB's memtable, which huge pages make cheaper.
  if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    options+=(-XX:+UseTransparentHugePages)
    export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}
  fi
}

add_plugin_options() {
  case $1 in
    serve | dev) add_node_options ;;
    # Large files need the optimizing compiler, which alone uses the CPU's AES instructions.
    encrypt | decrypt) ;;
    *) false ;;
  esac
}
