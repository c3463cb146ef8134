// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated state machine. Start at {@link io.pawl.domain.StateMachine}, which applies each
 * {@link io.pawl.domain.Command} to the {@link io.pawl.domain.State}. Every feature has a table
 * that stores its rows and a rules class that changes them, for example {@code WriterTable} and
 * {@code WriterRules}.
 */
@NullMarked
package io.pawl.domain;

import org.jspecify.annotations.NullMarked;
