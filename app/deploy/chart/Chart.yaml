apiVersion: v2
name: pawl
description: A replicated store for secrets and an encryption service that Vault's clients can use
version: 1.1.0
appVersion: 1.1.0
