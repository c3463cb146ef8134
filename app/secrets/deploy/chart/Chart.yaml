apiVersion: v2
name: pawl
description: A replicated store for secrets and an encryption service that Vault's clients can use
version: 5.1.0
appVersion: 5.1.0
# For sidecar containers.
kubeVersion: ">=1.29.0-0"
