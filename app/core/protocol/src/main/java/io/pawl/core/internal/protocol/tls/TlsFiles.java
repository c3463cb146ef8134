// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import java.nio.file.Path;

/// The PEM files of a node or an operator.
///
/// @param certificate the leaf certificate, followed by any intermediate CAs
/// @param key the certificate's unencrypted private key
/// @param ca the certificates of the CAs to trust
public record TlsFiles(Path certificate, Path key, Path ca) {}
