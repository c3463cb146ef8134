// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import java.util.concurrent.Executor;

/// The threads on which an application's code runs. The pools are separate, so that code which
/// blocks in one delays nothing in the others.
///
/// @param functions runs the functions of transactions and reads
/// @param callbacks completes the application's futures, even after its node has stopped
/// @param watches runs the functions and the listeners of watches, even after its node has stopped
/// @param caller runs a blocking call's function on its caller's thread
public record ApplicationExecutors(
    Executor functions, Executor callbacks, Executor watches, EventLoop caller) {}
