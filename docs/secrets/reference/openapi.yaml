openapi: 3.0.3
info:
  title: Pawl
  version: 5.1.0
  description: |
    The native API of Pawl, a replicated store for secrets. Send requests to any member. `api.md`, next to this file,
    explains pagination, conditional writes, retries and change streams, and lists the Vault-compatible endpoints, which
    are not described here.

    A client authenticates with a token or with a TLS client certificate. OpenAPI 3.0 has no security scheme for a
    certificate, so the empty requirement `{}` stands for it. Without TLS, a request that carries no token has
    unrestricted access.

    Every response from a member has the headers `Pawl-Revision`, the latest revision that it has applied, and
    `Pawl-Cluster`, the cluster's ID followed by a space and the comma-separated URLs of its members.

    A later version may add fields to a response, and values to a string field such as `sentinel` or `state`. Clients
    must accept both. A request body with an unknown field is rejected.

    A query parameter with `x-selects-route` selects a different action, which is authorized and audited separately.
  license: {name: Apache 2.0, url: 'https://www.apache.org/licenses/LICENSE-2.0'}
servers:
  - {url: 'http://127.0.0.1:8200', description: '`pawl dev`'}
security:
  - bearerToken: []
  - vaultToken: []
  - {}
tags:
  - {name: values, description: 'Values, transactions and change streams.'}
  - {name: keys, description: Data keys and the writer registry.}
  - {name: access, description: Tokens and the principals' own rules.}
  - {name: cluster, description: 'Initialization, membership, upgrades, snapshots and backups.'}
  - {name: monitoring, description: Probes and metrics.}
  - {name: internal, description: Requests between members. They require a member certificate.}

paths:
  /v1/values:
    get:
      tags: [values]
      operationId: listValues
      summary: List the current version of each value, sorted by name
      parameters:
        - $ref: '#/components/parameters/Mount'
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/After'
        - name: search
          in: query
          description: Text that the part of a name after the prefix must contain, ignoring ASCII case.
          schema: {type: string}
        - name: limit
          in: query
          description: The maximum number of values in the page. It is clamped to the range 1 to 1,000.
          schema: {type: integer, default: 1000}
      responses:
        '200':
          description: One page of the values that the caller may see.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Page'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Error'}
  /v1/values/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: 1 to 512 bytes of UTF-8 without control characters. Slashes may be percent-encoded, but need not be.
        schema: {type: string}
        example: app/db/password
      - $ref: '#/components/parameters/Mount'
    get:
      tags: [values]
      operationId: getValue
      summary: Read a value or its history
      parameters:
        - name: version
          in: query
          description: An older version, which must not be deleted.
          schema: {type: integer, format: int64}
        - name: history
          in: query
          x-selects-route: true
          description: Return the metadata of the retained versions instead of the content.
          schema: {type: boolean}
        - name: If-None-Match
          in: header
          description: The `ETag` of a cached copy.
          schema: {type: string}
      responses:
        '200':
          description: >-
            The content, with the media type that it was stored with, which may be any JSON. Only the response to
            `history=true` is a `History`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Pawl-Version: {$ref: '#/components/headers/Version'}
          content:
            '*/*':
              schema: {type: string, format: binary}
            application/json:
              schema: {$ref: '#/components/schemas/History'}
        '304':
          description: The cached copy is current.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Pawl-Version: {$ref: '#/components/headers/Version'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Error'}
    put:
      tags: [values]
      operationId: putValue
      summary: Store a new version of a value
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfAbsent'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        description: Up to 1 MiB. Reads return the same `Content-Type`.
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
          '*/*':
            schema: {type: string, format: binary}
      responses:
        '204': {$ref: '#/components/responses/ValueWritten'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '428': {$ref: '#/components/responses/ConditionRequired'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      tags: [values]
      operationId: deleteValue
      summary: Delete a value
      parameters:
        - name: history
          in: query
          x-selects-route: true
          description: Permanently remove every version and free the space. By default, the history is kept.
          schema: {type: boolean}
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfAbsent'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '204': {$ref: '#/components/responses/ValueWritten'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        default: {$ref: '#/components/responses/Error'}
    post:
      tags: [values]
      operationId: undoValue
      summary: Undo the last change to a value
      description: Stores the previous version as a new version, or the deleted version if the value is deleted.
      parameters:
        - {name: undo, in: query, required: true, x-selects-route: true, schema: {type: string, enum: ['true']}}
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfAbsent'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '204': {$ref: '#/components/responses/ValueWritten'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '428': {$ref: '#/components/responses/ConditionRequired'}
        default: {$ref: '#/components/responses/Error'}
  /v1/transactions:
    post:
      tags: [values]
      operationId: transact
      summary: Apply several changes atomically
      parameters:
        - $ref: '#/components/parameters/Mount'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Transaction'}
      responses:
        '200':
          description: The revision is the `ETag` of every value that the transaction wrote.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '428': {$ref: '#/components/responses/ConditionRequired'}
        default: {$ref: '#/components/responses/Error'}
  /v1/changes:
    get:
      tags: [values]
      operationId: watchChanges
      summary: Stream changes
      description: The response does not end by itself, so read it with a client that does not buffer the whole body.
      parameters:
        - $ref: '#/components/parameters/Mount'
        - $ref: '#/components/parameters/Prefix'
        - name: after
          in: query
          description: Stream the changes after this revision. By default, the stream starts with the next change.
          schema: {type: integer, format: int64}
      responses:
        '200':
          description: One `ChangeEvent` per line.
          content:
            application/x-ndjson:
              schema: {$ref: '#/components/schemas/ChangeEvent'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        default: {$ref: '#/components/responses/Error'}

  /v1/keys:
    get:
      tags: [keys]
      operationId: listKeys
      summary: List the data keys
      responses:
        '200':
          description: The keys, without their key material.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      tags: [keys]
      operationId: rotateKey
      summary: Generate a key and make it the active one for its purpose
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RotateRequest'}
      responses:
        '200':
          description: The new key is active.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RotateResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/schedule:
    put:
      tags: [keys]
      operationId: scheduleRotation
      summary: Rotate both active keys whenever they reach an age
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Schedule'}
      responses:
        '200': {$ref: '#/components/responses/Written'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/rewrap:
    post:
      tags: [keys]
      operationId: rewrapKeys
      summary: Rewrap every key with the members' new KEK
      description: >-
        Every member then rewrites its files, which can take minutes. After a success, no member needs the old KEK.
        Idempotent.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: The keys have been rewrapped.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RewrapResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/retire:
    post:
      tags: [keys]
      operationId: retireKey
      summary: Remove an old key from the key ring, and from every member's files
      description: >-
        Refused with `KEY_ACTIVE`, `KEY_IN_USE` or `KEY_IN_LOG` while the key is needed. Every member rewrites its files,
        which can take minutes. Idempotent: after any failure, repeat the request even if the key is no longer listed.
      parameters:
        - $ref: '#/components/parameters/KeyId'
        - name: defer_erasure
          in: query
          description: >-
            Leave the key in the members' files until the next request without this parameter. Use it for all but the
            last of several keys.
          schema: {type: boolean}
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': {$ref: '#/components/responses/Written'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/rekey:
    post:
      tags: [keys]
      operationId: rekey
      summary: Take one step of replacing every key and erasing purged data
      description: >-
        Start without `since`, which only checks that a rekey can finish. Then repeat the request with the response's
        `since`, on any member, until the stage is `done`. A step can take minutes, and can be repeated.
      parameters:
        - name: since
          in: query
          description: The revision at which the rekey began.
          schema: {type: integer, format: int64}
      responses:
        '200':
          description: What the rekey does next.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RekeyProgress'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/writers:
    get:
      tags: [keys]
      operationId: listWriters
      summary: List the writers registered under a key
      parameters:
        - $ref: '#/components/parameters/KeyId'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page of writers, sorted by slot.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriterList'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/writers/{name}:
    post:
      tags: [keys]
      operationId: registerWriter
      summary: Register an epoch
      description: >-
        Members register their own epochs. Registering a high epoch under a member's name uses up that member's epochs
        until the key is rotated. Refused with `EPOCH_ROLLBACK`, `SLOT_TAKEN` or `WRITER_CLONED`.
      parameters:
        - name: name
          in: path
          required: true
          description: The writer's node name.
          schema: {type: string}
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RegisterRequest'}
      responses:
        '200':
          description: The epoch is registered.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RegisterResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}

  /v1/tokens:
    get:
      tags: [access]
      operationId: listTokens
      summary: List the valid tokens, without their secrets
      description: Requires `list` and `sudo` on `auth/token/accessors/`.
      parameters:
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page of tokens.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenList'}
        default: {$ref: '#/components/responses/Error'}
    post:
      tags: [access]
      operationId: createToken
      summary: Create a token
      description: The cluster stores only a digest, so a lost token cannot be retrieved, and a retry creates another one.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CreateTokenRequest'}
      responses:
        '200':
          description: The only response that contains the token's secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CreateTokenResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/tokens/{id}:
    delete:
      tags: [access]
      operationId: revokeToken
      summary: Revoke a token and its descendants
      description: Requires `update` on `auth/token/revoke-accessor`.
      parameters:
        - name: id
          in: path
          required: true
          description: The token's ID, which Vault calls its accessor.
          schema: {type: string}
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': {$ref: '#/components/responses/Written'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/access:
    get:
      tags: [access]
      operationId: listPrincipals
      summary: List the people, applications and roles, with their access
      parameters:
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page of principals.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PrincipalList'}
        default: {$ref: '#/components/responses/Error'}
  /v1/access/{principal}:
    parameters:
      - name: principal
        in: path
        required: true
        description: 'A short or a qualified name, such as `app:billing`. An unknown name gets a 404 that lists near matches, and an ambiguous one a 409.'
        schema: {type: string}
    get:
      tags: [access]
      operationId: explainAccess
      summary: Describe a principal, or explain an access decision
      description: With `path`, the principal may also be the ID of a token.
      parameters:
        - name: path
          in: query
          x-selects-route: true
          description: A policy path.
          schema: {type: string}
          example: secret/data/app/db
      responses:
        '200':
          description: With `path`, the rules that match it.
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: '#/components/schemas/PrincipalInfo'
                  - $ref: '#/components/schemas/Explanation'
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    post:
      tags: [access]
      operationId: grantAccess
      summary: Grant access to a prefix, or readmit a principal
      parameters:
        - name: restore
          in: query
          x-selects-route: true
          description: Lift the principal's denial. The request then needs no body.
          schema: {type: boolean}
        - $ref: '#/components/parameters/Mount'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Grant'}
      responses:
        '200': {$ref: '#/components/responses/AccessChanged'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      tags: [access]
      operationId: revokeAccess
      summary: Remove a grant, or deny a principal
      description: Without `prefix`, this denies the principal.
      parameters:
        - name: prefix
          in: query
          x-selects-route: true
          description: Remove the grants on exactly this prefix, which may be empty.
          schema: {type: string}
        - name: new
          in: query
          description: Deny a person or an application that the cluster does not know yet. It needs its qualified name.
          schema: {type: boolean}
        - $ref: '#/components/parameters/Mount'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': {$ref: '#/components/responses/AccessChanged'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}

  /v1/status:
    get:
      tags: [cluster]
      operationId: getStatus
      summary: Get this member's status
      description: Works without a quorum.
      parameters:
        - name: suspended
          in: query
          description: Respond even if this member is suspended. By default, it returns 503.
          schema: {type: boolean}
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberReport'}
        default: {$ref: '#/components/responses/Error'}
  /v1/revision:
    get:
      tags: [cluster]
      operationId: getRevision
      summary: Get the cluster's latest revision
      responses:
        '200':
          description: A revision that includes every acknowledged write.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members:
    get:
      tags: [cluster]
      operationId: listMembers
      summary: List the status that each member reports
      description: Works without a quorum.
      responses:
        '200':
          description: The members.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberList'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    post:
      tags: [internal]
      operationId: joinCluster
      summary: Add the calling node, or confirm that it is still a member
      security: [{}]
      parameters:
        - name: predecessor
          in: query
          description: The ID of an earlier member in the node's data directory, which the node may replace. Repeatable.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JoinRequest'}
      responses:
        '200':
          description: The node is a member.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JoinResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}:
    delete:
      tags: [cluster]
      operationId: removeMember
      summary: Remove a member, even one that is down
      parameters:
        - name: id
          in: path
          required: true
          description: The member's ID, not its name.
          schema: {type: string}
      responses:
        '200':
          description: The member has been removed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/snapshot:
    post:
      tags: [cluster]
      operationId: takeSnapshot
      summary: Take a snapshot on this member and purge its log
      responses:
        '200':
          description: The last entry in the snapshot.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LogPosition'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/compaction:
    post:
      tags: [cluster]
      operationId: compact
      summary: Replace every member's log and snapshots with one new snapshot
      description: Fails with `COMPACTION_INCOMPLETE`, which names the members that did not.
      parameters:
        - name: member
          in: query
          x-selects-route: true
          description: Compact only the serving member, which must have this ID. Requires a member certificate.
          schema: {type: string}
      responses:
        '200':
          description: The members have compacted their logs.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Compacted'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/backup:
    post:
      tags: [cluster]
      operationId: createBackup
      summary: Create a backup that includes every acknowledged write
      description: The backup replaces this member's previous one. Download it from the same member.
      responses:
        '200':
          description: The backup is ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backup'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    get:
      tags: [cluster]
      operationId: downloadBackup
      summary: Download a chunk of a backup
      description: The member discards the backup once its last chunk has been downloaded.
      parameters:
        - name: id
          in: query
          required: true
          description: The backup's ID.
          schema: {type: string}
        - $ref: '#/components/parameters/Offset'
      responses:
        '200':
          description: The chunk that starts at the offset.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Error'}
  /v1/cluster:
    post:
      tags: [cluster]
      operationId: initializeCluster
      summary: Initialize a cluster with this node as its first member
      description: >-
        With TLS, this requires an operator's certificate. Unless `from` is `data`, it fails with `NODE_NOT_READY` until
        every node in `--join` confirms that it has no cluster, and with `ALREADY_INITIALIZED` if this node has
        `--database`. Only a recovery without `force` keeps the database ID.
      security: [{}]
      parameters:
        - name: from
          in: query
          required: true
          x-selects-route: true
          description: >-
            `new` starts an empty cluster, `backup` restores the uploaded backup, and `data` recovers from this node's
            own data after quorum loss or a move.
          schema: {type: string, enum: [new, backup, data]}
        - name: keep_tokens
          in: query
          description: With `from=backup`, keep the backup's tokens and secret IDs. By default, they are dropped.
          schema: {type: boolean}
        - name: force
          in: query
          description: With `from=data`, accept the loss of writes and revocations that only unreachable or damaged members have.
          schema: {type: boolean}
        - name: peer
          in: query
          description: With `from=data`, a further `HOST:PORT` at which a member may run. Repeatable.
          schema: {type: string}
      responses:
        '200':
          description: The cluster has been initialized.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InitResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/cluster/promise:
    post:
      tags: [internal]
      operationId: requestPromise
      summary: Stop this node's member for good, because the calling member is recovering their cluster
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromiseRequest'}
      responses:
        '200':
          description: The member will never run again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Promise'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/cluster/upgrade:
    post:
      tags: [cluster]
      operationId: upgradeCluster
      summary: Raise the cluster version to the highest one that any member supports
      description: >-
        Refused with `UPGRADE_BLOCKED` unless every member is reachable and supports that version. Afterwards, members
        cannot be rolled back. To leave version 5, every member first compacts its log, which can take minutes.
        The request is idempotent.
      responses:
        '200':
          description: The cluster is at this version.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upgraded'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/cluster/restores:
    post:
      tags: [cluster]
      operationId: beginRestore
      summary: Begin to restore a backup on a running cluster
      description: Upload, freeze, take a backup, and commit. With TLS, this requires an operator's certificate.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RestoreRequest'}
      responses:
        '200':
          description: The revision is the restore's ID. It is abandoned after 30 seconds without a step.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/cluster/restores/{id}:
    put:
      tags: [cluster]
      operationId: uploadRestore
      summary: Upload the next chunk to the member that began the restore
      description: With TLS, this requires an operator's certificate.
      security: [{}]
      parameters:
        - $ref: '#/components/parameters/RestoreId'
        - $ref: '#/components/parameters/Offset'
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The chunk has been staged.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    get:
      tags: [cluster]
      operationId: getRestore
      summary: Get the progress of a restore
      description: With TLS, this requires an operator's certificate.
      security: [{}]
      parameters:
        - $ref: '#/components/parameters/RestoreId'
      responses:
        '200':
          description: The progress.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestoreStatus'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      tags: [cluster]
      operationId: abandonRestore
      summary: Abandon a restore that is not committed
      description: With TLS, this requires an operator's certificate.
      security: [{}]
      parameters:
        - $ref: '#/components/parameters/RestoreId'
      responses:
        '200':
          description: Writes are accepted again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    post:
      tags: [cluster]
      operationId: advanceRestore
      summary: Freeze writes, or commit the restore
      description: With TLS, this requires an operator's certificate.
      security: [{}]
      parameters:
        - $ref: '#/components/parameters/RestoreId'
        - name: step
          in: query
          required: true
          x-selects-route: true
          description: After `freeze`, a backup has every acknowledged write. Repeat it until you can `commit`.
          schema: {type: string, enum: [freeze, commit]}
        - name: destroy_keys
          in: query
          description: Destroy the transit key versions that cannot be kept. Without it, either step names them in a 409.
          schema: {type: boolean}
      responses:
        '200':
          description: The step has been taken.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
  /v1/cluster/backup:
    post:
      tags: [cluster]
      operationId: initFromBackup
      summary: Initialize a cluster from the uploaded backup, and suspend some principals
      description: With TLS, this requires the certificate of the operator who uploaded it.
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InitRequest'}
      responses:
        '200':
          description: The cluster has been initialized.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InitResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}
    put:
      tags: [cluster]
      operationId: uploadBackup
      summary: Upload a chunk of a backup to an uninitialized node
      description: With TLS, this requires an operator's certificate.
      security: [{}]
      parameters:
        - $ref: '#/components/parameters/Offset'
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The chunk has been stored. The revision is always 0.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WriteResponse'}
        '409': {$ref: '#/components/responses/Refused'}
        default: {$ref: '#/components/responses/Error'}

  /healthz:
    get:
      tags: [monitoring]
      operationId: checkLiveness
      summary: Liveness probe
      security: []
      responses:
        '200':
          description: The process is responsive.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /readyz:
    get:
      tags: [monitoring]
      operationId: checkReadiness
      summary: Readiness probe
      security: []
      parameters:
        - name: quiet
          in: query
          description: If the member is ready, respond with an empty body, which Prometheus can scrape.
          schema: {type: boolean}
      responses:
        '200':
          description: This member is ready to serve requests.
          content:
            text/plain:
              schema: {type: string}
        '503':
          description: The reasons why it is not, one per line.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}
  /metrics:
    get:
      tags: [monitoring]
      operationId: getMetrics
      summary: Get this member's metrics
      responses:
        '200':
          description: Metrics in the Prometheus text format.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Error'}

  /v1/digest:
    get:
      tags: [internal]
      operationId: getDigest
      summary: Get the digest of this member's state at a log index
      security: [{}]
      parameters:
        - name: index
          in: query
          description: The log index.
          schema: {type: integer, format: int64}
      responses:
        '200':
          description: The digest, if this member still knows it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Digest'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/ring:
    get:
      tags: [internal]
      operationId: getKeyRing
      summary: Get the wrapped keys, so that a node can test its KEK before it joins
      security: [{}]
      responses:
        '200':
          description: The key ring.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ring'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/erasure:
    post:
      tags: [internal]
      operationId: eraseOldKeys
      summary: Remove every earlier key ring from the serving member's log, snapshots and store
      security: [{}]
      parameters:
        - name: member
          in: query
          required: true
          description: The ID of the serving member.
          schema: {type: string}
        - name: check
          in: query
          description: Only check that the member has the disk space and the heap for that.
          schema: {type: boolean}
      responses:
        '200':
          description: The member's files hold only the current keys, or the check has passed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Compacted'}
        default: {$ref: '#/components/responses/Error'}
  /v1/keys/needed:
    get:
      tags: [internal]
      operationId: isKeyNeeded
      summary: Ask whether this member's log needs a key
      security: [{}]
      parameters:
        - $ref: '#/components/parameters/KeyId'
        - name: member
          in: query
          required: true
          description: The ID of the serving member.
          schema: {type: string}
      responses:
        '200':
          description: Whether the key must be kept.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Needed'}
        default: {$ref: '#/components/responses/Error'}

components:
  securitySchemes:
    bearerToken: {type: http, scheme: bearer}
    vaultToken: {type: apiKey, in: header, name: X-Vault-Token}

  parameters:
    RestoreId: {name: id, in: path, required: true, description: The restore's ID., schema: {type: integer, format: int64}}
    Mount:
      name: mount
      in: query
      description: The path of a KV mount, or its first segments, to which names are relative. The default is `secret/`.
      schema: {type: string}
    Prefix:
      name: prefix
      in: query
      description: Include only the names that start with this prefix.
      schema: {type: string}
    After:
      name: after
      in: query
      description: The `next` field of the previous page.
      schema: {type: string}
    KeyId:
      name: key
      in: query
      required: true
      description: The ID of a data key.
      schema: {type: integer, format: int64}
    Offset:
      name: from
      in: query
      description: The offset of the chunk in bytes.
      schema: {type: integer, format: int64, default: 0}
    IfMatch:
      name: If-Match
      in: header
      description: Write only if the current version has this `ETag`, in double quotes.
      schema: {type: string}
      example: '"17"'
    IfAbsent:
      name: If-None-Match
      in: header
      description: With `*`, write only if the value does not exist. Cannot be combined with `If-Match`.
      schema: {type: string}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: >-
        Makes a retry take effect at most once. The form is `REVISION-RANDOM`, with the result of `GET /v1/revision`
        from the last few seconds, and 8 to 64 random letters and digits.
      schema: {type: string}
      example: 17-f81d4fae

  headers:
    ETag:
      description: The revision that stored the version, in double quotes. It is never reused.
      schema: {type: string}
    Version:
      description: The version number.
      schema: {type: integer, format: int64}

  responses:
    AccessChanged:
      description: The change has been committed.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Changed'}
    Written:
      description: The change has been committed.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/WriteResponse'}
    ValueWritten:
      description: The change has been committed.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Pawl-Version: {$ref: '#/components/headers/Version'}
    NotFound:
      description: The resource, or the mount, does not exist.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Refused:
      description: The cluster refused the request. The sentinel says why.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Gone:
      description: The change stream no longer goes back to this revision.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    ConditionFailed:
      description: The value is not at the expected version.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    ConditionRequired:
      description: '`cas_required` is set, and the write has no condition.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Error:
      description: >-
        An error that any request can get: 400 malformed, 401 not authenticated, 403 not permitted, 413 too large,
        429 overloaded, 500 internal error, 503 unavailable or outcome unknown, 507 low on disk space or memory.
      headers:
        Retry-After:
          description: With 429 and 503, the number of seconds to wait.
          schema: {type: integer}
        Idempotency-Key:
          description: With `OUTCOME_UNKNOWN`, the key to retry with.
          schema: {type: string}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}

  schemas:
    Problem:
      description: An error, in the format of RFC 9457.
      type: object
      required: [title, status, detail, sentinel, remedy]
      properties:
        title: {type: string, description: 'The kind of error, for people.'}
        status: {type: integer, format: int32, description: The HTTP status.}
        detail: {type: string, description: 'The specifics, for people. May be empty.'}
        sentinel:
          type: string
          description: The stable error code to match on, such as `VERSION_MISMATCH`. See `errors.md`.
        remedy: {type: string, description: 'What to do, for people.'}
    WriteResponse:
      type: object
      required: [revision]
      properties:
        revision:
          type: integer
          format: int64
          description: The number of write requests that the cluster has applied.

    Version:
      description: The metadata of one version of a value.
      type: object
      required: [name, version, etag, length, type, stored, deleted, key]
      properties:
        name: {type: string}
        version: {type: integer, format: int64}
        etag: {type: string, description: 'The revision that stored this version, without quotes.'}
        length: {type: integer, format: int32, description: The size of the content in bytes.}
        type: {type: string, description: The media type.}
        stored: {type: string, format: date-time}
        deleted: {type: boolean}
        key: {type: integer, format: int64, description: The ID of the key that encrypts this version.}
    History:
      description: The retained versions of a value, oldest first.
      type: object
      required: [name, versions]
      properties:
        name: {type: string}
        versions: {type: array, items: {$ref: '#/components/schemas/Version'}}
    Page:
      type: object
      required: [values]
      properties:
        values: {type: array, items: {$ref: '#/components/schemas/Version'}}
        next: {type: string, description: Pass this as `after` to get the next page. Absent on the last page.}
    Transaction:
      description: Up to 1,000 changes, and 2 MiB in all.
      type: object
      required: [changes]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/Change'}}
    Change:
      description: Either `put` with `text` or `base64`, or `delete`.
      type: object
      properties:
        put: {type: string, description: The name of the value to store.}
        text: {type: string, description: 'The content, as text.'}
        base64: {type: string, format: byte, description: 'The content, as binary data.'}
        type:
          type: string
          description: The media type. The default is `text/plain` for `text`, and otherwise `application/octet-stream`.
        delete: {type: string, description: The name of the value to delete.}
        if:
          type: string
          description: The `ETag` that the value must have, without quotes, or `none` if it must not exist.
    ChangeEvent:
      description: A change, or a heartbeat if it has no name. A heartbeat confirms that nothing else has changed.
      type: object
      required: [revision]
      properties:
        revision: {type: integer, format: int64}
        name: {type: string}
        version: {type: integer, format: int64}
        change: {type: string, description: '`stored` or `deleted`.'}

    KeyList:
      type: object
      required: [cluster, keys, schedule]
      properties:
        cluster: {type: string, description: The cluster's ID.}
        keys: {type: array, items: {$ref: '#/components/schemas/Key'}}
        schedule: {$ref: '#/components/schemas/Schedule'}
        kek: {$ref: '#/components/schemas/Keks'}
    Keks:
      description: The IDs of the cluster's KEKs. Absent until the cluster has recorded its KEK, at cluster version 6.
      type: object
      required: [current, still_needed, released]
      properties:
        current: {type: string, description: The KEK that wraps the keys.}
        still_needed: {type: array, items: {type: string}, description: Replaced KEKs that a member's files may need.}
        released: {type: array, items: {type: string}, description: Replaced KEKs that only earlier backups need.}
    RekeyProgress:
      type: object
      required: [since, stage, remaining]
      properties:
        since: {type: integer, format: int64, description: The revision at which the rekey began.}
        stage: {type: string, description: '`rotating`, `reencrypting`, `retiring`, `erasing` or `done`.'}
        remaining: {type: integer, format: int64, description: How many keys or ciphertexts this stage has left.}
        examined: {type: integer, format: int64, description: Changes while the leader searches for ciphertexts under old keys.}
    Key:
      description: A data key and its usage.
      type: object
      required: [id, purpose, state, revision, ciphertexts, writers, epochs_left]
      properties:
        id: {type: integer, format: int64}
        purpose: {type: string, description: '`storage` or `raft`.'}
        state: {type: string, description: '`active`, or `old` if the key only decrypts.'}
        created: {type: string, format: date-time}
        revision: {type: integer, format: int64, description: The revision that added the key.}
        ciphertexts:
          type: integer
          format: int64
          description: The number of stored versions of values and transit keys that the key encrypts.
        writers: {type: integer, format: int32, description: The number of writers registered under the key.}
        epochs_left:
          type: integer
          format: int32
          description: The smallest number of epochs that any of its writers has left.
        origin: {type: string, description: 'The cluster that generated the key, if it was restored from a backup.'}
    Schedule:
      type: object
      required: [period_seconds]
      properties:
        period_seconds:
          type: integer
          format: int64
          description: The age at which keys are rotated, which must be at least an hour. 0 turns the schedule off.
    RotateRequest:
      type: object
      required: [purpose]
      properties:
        purpose: {type: string, enum: [storage, raft], description: Whether the key encrypts values or log entries.}
    RotateResponse:
      type: object
      required: [revision, key]
      properties:
        revision: {type: integer, format: int64}
        key: {type: integer, format: int64, description: The ID of the new key.}
    RewrapResponse:
      type: object
      required: [revision, keys]
      properties:
        revision: {type: integer, format: int64}
        keys: {type: integer, format: int32, description: The number of keys.}
    WriterList:
      type: object
      required: [writers]
      properties:
        writers: {type: array, items: {$ref: '#/components/schemas/Writer'}}
        next: {type: string, description: Pass this as `after` to get the next page. Absent on the last page.}
    Writer:
      description: A row of the writer registry.
      type: object
      required: [key, slot, node, first, last]
      properties:
        key: {type: integer, format: int64}
        slot: {type: string, description: Four hexadecimal digits.}
        node: {type: string, description: 'The ID of the node that owns the slot, in hexadecimal.'}
        first: {type: integer, format: int32, description: The first epoch that it registered.}
        last: {type: integer, format: int32, description: The last epoch that it registered.}
        incarnation: {type: string, description: 'The process that registered the last epoch, in hexadecimal.'}
    RegisterRequest:
      type: object
      required: [key, epoch, incarnation]
      properties:
        key: {type: integer, format: int64}
        epoch: {type: integer, format: int32}
        incarnation: {type: string, description: 32 hexadecimal digits that identify the registering process.}
    RegisterResponse:
      type: object
      required: [revision, outcome, writer]
      properties:
        revision: {type: integer, format: int64}
        outcome: {type: string, description: '`inserted`, `advanced` or `replayed`.'}
        writer: {$ref: '#/components/schemas/Writer'}

    TokenList:
      type: object
      required: [tokens]
      properties:
        tokens: {type: array, items: {$ref: '#/components/schemas/TokenInfo'}}
        next: {type: string, description: Pass this as `after` to get the next page. Absent on the last page.}
    TokenInfo:
      type: object
      required: [id, name, display_name, policies, created]
      properties:
        id: {type: string}
        name: {type: string, description: The principal that the token authenticates.}
        display_name: {type: string, description: A label for people that grants nothing.}
        person: {type: string, description: 'The display name of the principal, if it is a person.'}
        policies: {type: array, items: {type: string}}
        group_policies: {type: array, items: {type: string}, description: 'Those that its groups grant.'}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time, description: The earliest expiry of the token and its ancestors.}
    CreateTokenRequest:
      type: object
      required: [name, operator]
      properties:
        name: {type: string, description: The principal that the token authenticates.}
        operator: {type: boolean, description: Whether the token has all permissions.}
        ttl_seconds: {type: integer, format: int64, description: 'Without a TTL, the token never expires.'}
        policies: {type: array, items: {type: string}, description: 'In addition to `default` and the rules of the principal.'}
    CreateTokenResponse:
      type: object
      required: [token, id]
      properties:
        token: {type: string, description: The secret.}
        id: {type: string}
        warnings: {type: array, items: {type: string}}
    Changed:
      type: object
      required: [revision, principal, kind, tokens]
      properties:
        revision: {type: integer, format: int64}
        principal: {type: string, description: What the name in the request meant.}
        person: {type: string, description: 'The display name of the principal, if it is a person.'}
        kind: {type: string, enum: [person, application, role, group]}
        tokens: {type: integer, format: int64, description: The number of valid tokens that the change affects.}
        uncovered: {type: array, items: {type: string}, description: 'After a denial, the credentials that the principal created or that have its name, and that still work.'}
        warnings: {type: array, items: {type: string}}
    Grant:
      type: object
      required: [level, prefix]
      properties:
        level: {type: string, enum: [read, write], description: '`write` implies `read`.'}
        prefix: {type: string, description: The prefix of the names of the values. May be empty.}
    PrincipalList:
      type: object
      required: [principals]
      properties:
        principals: {type: array, items: {$ref: '#/components/schemas/PrincipalInfo'}}
        next: {type: string, description: Pass this as `after` to get the next page. Absent on the last page.}
    PrincipalInfo:
      type: object
      required: [id, kind, denied, grants, other_rules, policies, groups, tokens]
      properties:
        id: {type: string, description: The qualified name.}
        kind: {type: string, enum: [person, application, role, group]}
        display_name: {type: string}
        denied: {type: boolean}
        grants: {type: array, items: {$ref: '#/components/schemas/Grant'}, description: Each prefix starts with its mount.}
        other_rules: {type: array, items: {$ref: '#/components/schemas/PathRule'}}
        policies: {type: array, items: {type: string}, description: 'Those of its valid tokens, and of its certificate or its next login.'}
        groups: {type: array, items: {type: string}, description: Those of a person's last login.}
        tokens: {type: integer, format: int64, description: The number of its valid tokens.}
        last_login: {type: string, format: date-time, description: Only for a person.}
    PathRule:
      type: object
      required: [path, capabilities]
      properties:
        path: {type: string, description: 'A policy path, which may have wildcards.'}
        capabilities:
          type: array
          items: {type: string}
          description: Any of `create`, `read`, `update`, `patch`, `delete`, `list`, `sudo` and `deny`.
    Explanation:
      type: object
      required: [principal, kind, policies, denied, matches]
      properties:
        principal: {type: string}
        person: {type: string, description: 'The display name of the principal, if it is a person.'}
        policies: {type: array, items: {type: string}}
        groups:
          type: array
          items: {$ref: '#/components/schemas/GroupPolicies'}
          description: Absent unless it belongs to a group.
        denied: {type: boolean, description: 'Whether the principal is suspended, so that no rule counts.'}
        matches:
          type: array
          items: {$ref: '#/components/schemas/Match'}
          description: In order of precedence. The first one decides.
        kind: {type: string, enum: [person, application, role, group]}
        notes: {type: array, items: {type: string}, description: 'Which credential this describes, and which others get a different answer.'}
    GroupPolicies:
      description: The policies that a token has through a group.
      type: object
      required: [name, policies]
      properties:
        name: {type: string}
        policies: {type: array, items: {type: string}}
    Match:
      description: The union of the rules with one pattern, and the policies that they come from.
      type: object
      required: [rule, policies]
      properties:
        rule: {$ref: '#/components/schemas/PathRule'}
        policies: {type: array, items: {type: string}}

    MemberList:
      type: object
      required: [members]
      properties:
        members: {type: array, items: {$ref: '#/components/schemas/MemberReport'}}
    MemberReport:
      description: The status of a member. One that is down has only the required fields and `detail`.
      type: object
      required: [name, id, address, listen, state]
      properties:
        name: {type: string}
        id: {type: string, description: Unique to the member's data directory.}
        address: {type: string, description: The address for clients.}
        listen: {type: string, description: The address for other members.}
        state: {type: string, description: '`up` or `down`.'}
        detail: {type: string, description: Why the member is down.}
        role:
          type: string
          description: '`leader`, `follower`, `candidate` or `joining`. If suspended, `copied`, `damaged`, `rejoining` or `fenced`.'
        leader: {type: string, description: 'The leader''s name, or empty if the member knows of none.'}
        term: {type: integer, format: int64}
        applied:
          type: integer
          format: int64
          description: The index of the last log entry that the member has applied.
        committed:
          type: integer
          format: int64
          description: The index of the last log entry that it knows to be committed.
        last: {$ref: '#/components/schemas/LogPosition'}
        revision: {type: integer, format: int64}
        engine: {type: string, description: The storage engine.}
        version: {type: string, description: The release of Pawl that it runs.}
        supported_version: {type: integer, format: int32, description: The highest cluster version that it supports.}
        cluster_version: {type: integer, format: int32, description: The cluster version that it has applied.}
        kek: {$ref: '#/components/schemas/KekInfo'}
        waiting: {type: string, description: 'Why the member is not ready, or empty if it is.'}
        certificate_expiry: {type: string, format: date-time, description: When the first of the member's certificates expires. Absent without TLS.}
        certificate_warning: {type: string, description: What is wrong with the member's TLS files. Absent if nothing is.}
        clock: {$ref: '#/components/schemas/Clock'}
        backups: {$ref: '#/components/schemas/Backups'}
        cluster: {type: string, description: The cluster's ID.}
        disk: {$ref: '#/components/schemas/DiskSpace'}
        maintenance: {$ref: '#/components/schemas/Maintenance'}
        rows: {$ref: '#/components/schemas/RowCount'}
        writes_refused: {type: string, description: 'Present while any member is known to be short of disk space or memory. Says which, and what to do.'}
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
        origin: {$ref: '#/components/schemas/Origin'}
    Warning:
      description: A condition that leads to an outage or to a loss if nobody acts.
      type: object
      required: [kind, message]
      properties:
        kind: {type: string, description: 'Such as `backup_failing`. A later release may add kinds.'}
        message: {type: string, description: 'What is wrong, and what to do.'}
    Backups:
      type: object
      required: [interval_seconds, failures, failing]
      properties:
        interval_seconds: {type: integer, format: int64}
        last_success: {type: string, format: date-time}
        failures: {type: integer, format: int64, description: Since the node started.}
        failing: {type: boolean, description: Whether the latest scheduled backup failed.}
    Clock:
      description: A reading of a member's wall clock.
      type: object
      required: [time, trusted]
      properties:
        time: {type: string, format: date-time}
        trusted: {type: boolean, description: 'Whether the member acts on it. If not, the member is not ready.'}
    LogPosition:
      description: The position of a log entry. As `last`, that of the last entry in a log.
      type: object
      required: [term, index]
      properties:
        term: {type: integer, format: int64}
        index: {type: integer, format: int64}
    KekInfo:
      description: The KEKs that a member is configured with.
      type: object
      required: [kind, ids]
      properties:
        kind: {type: string}
        ids: {type: array, items: {type: string}, description: The first KEK wraps new keys.}
    DiskSpace:
      description: The space on a member's data disk, in bytes.
      type: object
      required: [free, reserve]
      properties:
        free: {type: integer, format: int64}
        reserve:
          type: integer
          format: int64
          description: The free space below which the cluster accepts only purges and revocations.
    Maintenance:
      description: What the other members need to know in order to pace and to follow a re-encryption.
      type: object
      required: [next_snapshot_bytes, ciphertexts_examined]
      properties:
        next_snapshot_bytes: {type: integer, format: int64, description: The disk space that the member's next snapshot can take.}
        ciphertexts_examined: {type: integer, format: int64, description: Grows while the leader searches for ciphertexts under old keys.}
    RowCount:
      description: The number of rows in a member's store.
      type: object
      required: [count, limit, overhead]
      properties:
        count: {type: integer, format: int64, description: The rows of data and credentials.}
        limit:
          type: integer
          format: int64
          description: The count from which the cluster refuses writes.
        overhead: {type: integer, format: int64, description: All other rows.}
    Origin:
      description: The cluster that this one was recovered from, and the last entry recovered. Absent if that was forced.
      type: object
      required: [cluster, last]
      properties:
        cluster: {type: string}
        last: {$ref: '#/components/schemas/LogPosition'}
    PromiseRequest:
      type: object
      required: [cluster, recoverer]
      properties:
        cluster: {type: string}
        recoverer: {type: string, description: The name of the calling node.}
    Promise:
      type: object
      required: [id, last, complete_log, recoverers]
      properties:
        id: {type: string}
        last: {$ref: '#/components/schemas/LogPosition'}
        complete_log: {type: boolean, description: Whether the log has every entry that the member has acknowledged.}
        recoverers: {type: array, items: {type: string}, description: Every node that has received the promise.}
    Upgraded:
      type: object
      required: [cluster_version, raised]
      properties:
        cluster_version: {type: integer, format: int32}
        raised: {type: boolean, description: Whether this request raised the version.}
    Compacted:
      type: object
      required: [members]
      properties:
        members: {type: array, items: {type: string}, description: The members' names.}
    Backup:
      type: object
      required: [id, length]
      properties:
        id: {type: string}
        length: {type: integer, format: int64, description: The size in bytes.}
    RestoreRequest:
      type: object
      required: [length, keep_tokens]
      properties:
        length: {type: integer, format: int64, description: The backup's length in bytes.}
        keep_tokens: {type: boolean}
    RestoreStatus:
      type: object
      required: [outcome, staged, loaded]
      properties:
        outcome: {type: string, enum: [undecided, committed, finished, abandoned, superseded]}
        staged: {type: integer, format: int64, description: The chunks that were staged. 0 once the restore has ended.}
        loaded: {type: integer, format: int64, description: How many of them were loaded after the commit.}
    InitRequest:
      type: object
      required: [keep_tokens, deny]
      properties:
        keep_tokens: {type: boolean}
        deny: {type: array, items: {type: string}, description: Principals to deny. Each must exist in the backup.}
        deny_new: {type: array, items: {type: string}, description: Qualified names to deny even if the backup does not know them.}
    InitResponse:
      type: object
      required: [cluster]
      properties:
        cluster: {type: string, description: The new cluster's ID. Its first 16 digits are the database ID.}

    JoinRequest:
      type: object
      required: [cluster, id, address, listen, member, supported_version]
      properties:
        cluster: {type: string}
        id: {type: string}
        address: {type: string, description: The node's address for clients.}
        listen: {type: string, description: Its address for other members.}
        member: {type: boolean, description: Whether it has already been accepted as a member.}
        supported_version: {type: integer, format: int32, description: The highest cluster version that it supports.}
    JoinResponse:
      type: object
      required: [acknowledged]
      properties:
        acknowledged:
          type: integer
          format: int64
          description: The index of the last log entry that the node has acknowledged to the leader.
    Digest:
      type: object
      properties:
        digest: {type: integer, format: int64}
    Ring:
      type: object
      properties:
        ring: {type: string, format: byte, description: The encoded key ring. Absent if the cluster has no keys yet.}
        kind: {type: string, description: The kind of database. A node joins only its own kind.}
    Needed:
      type: object
      required: [needed]
      properties:
        needed: {type: boolean}
