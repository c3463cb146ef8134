#!/bin/bash
# Usage: write.sh PREFIX
#
# Starts five writes a second until /tmp/PREFIX.stop exists, for 20 minutes at most. Each write has
# its own connection and is never retried, so a slow one delays no other. Prints a line for each:
# its number, its HTTP status, its duration in seconds, its start time and the response.
set -u
prefix=$1

write() {
  local started output
  printf -v started '%(%T)T'
  output=$(curl --silent --show-error --max-time 30 --write-out '|%{http_code} %{time_total}' \
    --cacert "$PAWL_TLS_CA" --oauth2-bearer "$PAWL_TOKEN" \
    --request PUT --data-binary "$1" "$PAWL_ADDR/v1/values/load/$prefix/$1" 2>&1)
  output=${output//$'\n'/ }
  echo "$1 ${output##*|} $started ${output%|*}"
}

number=0
until [ -e "/tmp/$prefix.stop" ]; do
  ((SECONDS < 1200)) || exit 1
  number=$((number + 1))
  write $number &
  sleep 0.2
done
wait
