#!/bin/bash
# Usage: copy-tls.sh POD SOURCE TARGET
#
# Keeps a copy of one member's TLS files, so that its container need not mount the other members'
# keys. All pods of a StatefulSet mount the same Secrets, and a subPath mount misses renewals.
set -u
pod=$1 source=$2 target=$3
trap 'exit 0' TERM

# The key comes last, because the startup probe waits for it. Pawl keeps its previous files while
# the certificate and the key do not match.
copy() {
  for file in members-ca.pem ca.pem "$pod.pem" "$pod.key"; do
    install -m 400 "$source/$file" "$target/.new" && mv -f "$target/.new" "$target/$file" || return
  done
}

# Exiting on a failure would make a healthy member's pod unready.
while true; do
  copy || echo "Cannot copy $file. Check the Secrets of tlsSecret and podTlsSecrets." >&2
  sleep 5 &
  wait
done
