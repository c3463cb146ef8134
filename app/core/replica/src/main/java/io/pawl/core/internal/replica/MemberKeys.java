// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.core.internal.replica.keys.KekReplacer;
import io.pawl.core.internal.replica.keys.KeyDestruction;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.KeyMaintenance;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.core.internal.replica.keys.RingRotation;
import io.pawl.core.internal.replica.keys.Sealers;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.keys.WriterSessions;

/// The part of a replica that encrypts, decrypts and manages the keys.
public record MemberKeys(
    UnwrappedKeys unwrapped,
    KeyGenerator generator,
    RaftCipher raftCipher,
    WriterSessions sessions,
    Sealers sealers,
    KeyMaintenance maintenance,
    RingRotation rotation,
    KeyDestruction destruction,
    Rekey rekey,
    KekReplacer kekReplacer) {}
