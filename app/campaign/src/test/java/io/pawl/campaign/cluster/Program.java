// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import io.pawl.core.harness.MemberClient;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// An application's process on one machine.
///
/// @param command returns the command line, given the JVM's options. It is called at each start
/// @param client has an operator's permissions
/// @param finalExitCodes those after which only an operator would restart the process
public record Program(
    UnaryOperator<List<String>> command, MemberClient client, Set<Integer> finalExitCodes) {}
