# Read by the launcher: trains Java's start-up caches.
# shellcheck shell=bash disable=SC2154 # The variables are shared with the launcher.

# The AOT cache holds classes loaded, linked and profiled by a training run. Java ignores a cache that does not fit.
# The programs that train it are in gateway/src/tools.
# An empty file means that training failed on this machine and is not repeated.
trained() {
  local module
  [[ -e $1 ]] || return 1
  # Maven can rebuild one module's jar alone. A new version of another library also changes the manifest of $jar.
  for module in "$jar" "${jar%/*}"/lib/usher-*.jar; do
    [[ ! $module -nt $1 ]] || return 1
  done
}

services_trained() { trained "$cache" && trained "$sidecar_cache"; }

# Trains the caches of the gateway and the sidecar, and deletes those for other versions of Java.
train_services() {
  local file
  if services_trained || [[ ! -w ${cache%/*} ]]; then return; fi
  say "preparing caches that make later starts fast; this happens once and takes about half a minute"
  rm -rf "${cache%/*}"/usher-*.aot*
  # The pipe stays open until the process of the sidecars has written its cache too.
  "$jdk/bin/java" "@$bin/jvm.options" "${tree_flags[@]}" -Dio.netty.leakDetection.level=disabled -Xmx256m \
    -XX:AOTCacheOutput="$cache.new" -Dusher.sidecar.cache="$sidecar_cache.new" -XX:TieredStopAtLevel=2 \
    -cp "$jar" dev.usher.gateway.app.Usher rehearse "$cache.site" 2>&1 9<&- | cat >"$cache.log" 9<&- || true
  rm -rf "$cache.site"
  if [[ ! -s $cache.new || ! -s $sidecar_cache.new ]] || ! grep -q 'the training is complete' "$cache.log"; then
    say "the training ended early, so starts take more time and memory; see $cache.log"
    say "to repeat it, delete $cache and run: usher prepare"
  fi
  for file in "$cache" "$sidecar_cache"; do
    rewrite_in_small_pieces "$file.new"
    if [[ -s $file.new ]]; then mv -f "$file.new" "$file"; else touch "$file"; fi
  done
}

# Linux caches a file in pieces as large as the writes that made it, up to 2 MiB, and maps and reclaims only whole pieces.
rewrite_in_small_pieces() {
  if dd if="$1" of="$1.copy" bs=32k 2>/dev/null; then mv -f "$1.copy" "$1"; else rm -f "$1.copy"; fi
}

train_commands() {
  local cache=$command_cache options
  [[ -w ${cache%/*} ]] || return 0
  if [[ -t 2 ]]; then say "preparing a cache that makes commands fast; this happens once and takes a few seconds"; fi
  rm -rf "${cache%/*}"/commands-*.aot*
  command_options
  local java=("$jdk/bin/java" "${options[@]}" "${tree_flags[@]}" -XX:TieredStopAtLevel=1 -Xmx128m)
  {
    "${java[@]}" -cp "$jar" dev.usher.gateway.app.tools.CommandJarBuilder "$jar" "$cache.jar" && touch -r "$jar" "$cache.jar" &&
      "${java[@]}" -XX:AOTCacheOutput="$cache.new" -cp "$cache.jar" dev.usher.gateway.app.tools.CommandCacheTraining "$jar" "$cache.site"
  } </dev/null >"$cache.log" 2>&1 9<&- || rm -f "$cache.new"
  rm -rf "$cache.site"
  if [[ -s $cache.new ]]; then mv -f "$cache.new" "$cache"; else touch "$cache"; fi
}
