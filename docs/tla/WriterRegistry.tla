--------------------------- MODULE WriterRegistry ---------------------------
(***************************************************************************)
(* One data key, one 16-bit slot, and processes that each believe they are *)
(* the slot's writer: an original, its clone, a machine brought back from  *)
(* a backup.  They remember no epoch on their disks, so a copy of a disk   *)
(* is just another process.  Processes can die at any moment.  The         *)
(* registry is one row, changed in log order.                              *)
(*                                                                         *)
(* A nonce is slot | epoch | count, used under a key that is derived from  *)
(* the data key and a salt.  The slot is the same throughout, so what must *)
(* never repeat is <<salt, epoch, count>>.                                 *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Processes,     \* who may run
  MaxEpoch,      \* epochs are 1..MaxEpoch
  MaxCount,      \* writes of one session
  MaxSessions,   \* how many sessions are opened in all
  OneNode,       \* TRUE: all are copies of one node; FALSE: each is a node of its own,
                 \* and their ids happen to share the slot
  Incarnations,  \* FALSE: every registration says "absent", so sessions look alike
  Gate,          \* FALSE: a process writes before its registration is committed
  Salts,         \* FALSE: all sessions have the same salt
  Forgetting,    \* TRUE: the registry can revert to an earlier state
  MemoryCopies   \* TRUE: a running process can be copied with its memory

ASSUME /\ MaxEpoch \in Nat /\ MaxCount \in Nat /\ MaxSessions \in Nat
       /\ {OneNode, Incarnations, Gate, Salts, Forgetting, MemoryCopies} \subseteq BOOLEAN

VARIABLES
  memory,    \* memory[p]: what the process p knows
  row,       \* what the registry remembers of the slot
  rows,      \* every earlier state of the row that the registry can revert to
  sessions,  \* how many sessions have been opened
  spent,     \* every nonce that was used, with its salt
  reused     \* TRUE once a nonce was used that had been spent before

vars == <<memory, row, rows, sessions, spent, reused>>

-----------------------------------------------------------------------------

Absent == 0
NoRow  == [owner |-> "none", first |-> 0, last |-> 0, inc |-> Absent]
Off    == [phase |-> "off", epoch |-> 0, session |-> 0, count |-> 0]

NodeOf(p) == IF OneNode THEN "node" ELSE p
Phase(p)  == memory[p].phase

Init ==
  /\ memory   = [p \in Processes |-> Off]
  /\ row      = NoRow
  /\ rows     = IF Forgetting THEN {NoRow} ELSE {}
  /\ sessions = 0
  /\ spent    = {}
  /\ reused   = FALSE

-----------------------------------------------------------------------------
(* The decision: what WriterRegistry.decide does in the domain.            *)

Registration(p) ==
  [node  |-> NodeOf(p),
   epoch |-> memory[p].epoch,
   inc   |-> IF Incarnations THEN memory[p].session ELSE Absent]

Decide(r) ==
  CASE row = NoRow           -> "Inserted"
    [] OTHER ->
       CASE r.node # row.owner  -> "SlotCollision"
         [] OTHER ->
            CASE r.epoch > row.last -> "Advanced"
              [] r.epoch < row.last -> "EpochRollback"
              [] OTHER              -> IF r.inc = row.inc THEN "Replayed" ELSE "Cloned"

RowAfter(r) ==
  CASE Decide(r) = "Inserted" ->
         [owner |-> r.node, first |-> r.epoch, last |-> r.epoch, inc |-> r.inc]
    [] Decide(r) = "Advanced" ->
         [row EXCEPT !.last = r.epoch, !.inc = r.inc]
    [] OTHER -> row

Accepts(r) == Decide(r) \in {"Inserted", "Advanced", "Replayed"}

Commit(r) ==
  /\ row'  = RowAfter(r)
  /\ rows' = IF Forgetting THEN rows \cup {RowAfter(r)} ELSE rows

-----------------------------------------------------------------------------
(* A process opens a session.  It reads the registry and takes the next    *)
(* epoch.  Others may register before it does.  The number of the session  *)
(* serves as its incarnation and as its salt: no other session has it.     *)
Open(p) ==
  /\ Phase(p) = "off"
  /\ sessions < MaxSessions
  /\ row.last < MaxEpoch
  /\ sessions' = sessions + 1
  /\ memory' = [memory EXCEPT ![p] =
       [phase |-> "asking", epoch |-> row.last + 1, session |-> sessions + 1, count |-> 0]]
  /\ UNCHANGED <<row, rows, spent, reused>>

(* The registration is committed, and the process learns the outcome.  If  *)
(* it is refused, it has no session, and may open another one.             *)
Register(p) ==
  LET r == Registration(p) IN
  /\ Phase(p) = "asking"
  /\ Commit(r)
  /\ memory' = [memory EXCEPT ![p] = IF Accepts(r) THEN [@ EXCEPT !.phase = "holding"] ELSE Off]
  /\ UNCHANGED <<sessions, spent, reused>>

(* The registration is committed, but the answer is lost: the process does *)
(* not know, and will ask again.                                           *)
RegisterUnanswered(p) ==
  /\ Phase(p) = "asking"
  /\ RowAfter(Registration(p)) # row
  /\ Commit(Registration(p))
  /\ UNCHANGED <<memory, sessions, spent, reused>>

(* A process uses its next nonce.                                          *)
Write(p) ==
  LET nonce == <<IF Salts THEN memory[p].session ELSE 0, memory[p].epoch, memory[p].count + 1>> IN
  /\ Phase(p) \in (IF Gate THEN {"holding"} ELSE {"holding", "asking"})
  /\ memory[p].count < MaxCount
  /\ memory' = [memory EXCEPT ![p].count = @ + 1]
  /\ spent'  = spent \cup {nonce}
  /\ reused' = (reused \/ nonce \in spent)
  /\ UNCHANGED <<row, rows, sessions>>

(* A process ends, whatever it was doing.  Its memory is gone.             *)
Crash(p) ==
  /\ Phase(p) # "off"
  /\ memory' = [memory EXCEPT ![p] = Off]
  /\ UNCHANGED <<row, rows, sessions, spent, reused>>

(* The registry reverts to any earlier state: members that were restored   *)
(* from a backup were enough to form a majority.                           *)
Revert ==
  /\ \E earlier \in rows \ {row} : row' = earlier
  /\ UNCHANGED <<memory, rows, sessions, spent, reused>>

(* A snapshot of the running machine p is resumed as q, with its memory.   *)
(* No registry can tell the two apart, and both have the same salt.        *)
CloneMemory(p, q) ==
  /\ MemoryCopies
  /\ Phase(p) # "off"
  /\ Phase(q) = "off"
  /\ NodeOf(p) = NodeOf(q)
  /\ memory' = [memory EXCEPT ![q] = memory[p]]
  /\ UNCHANGED <<row, rows, sessions, spent, reused>>

Next ==
  \/ \E p \in Processes :
       \/ Open(p)  \/ Register(p) \/ RegisterUnanswered(p)
       \/ Write(p) \/ Crash(p)
  \/ \E p, q \in Processes : CloneMemory(p, q)
  \/ Revert

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* What holds in every state.                                              *)

(* The claim.                                                              *)
NoNonceReuse == ~reused

(* Why it holds: two processes never hold one epoch.                       *)
OneHolderPerEpoch ==
  \A p, q \in Processes :
    (p # q /\ Phase(p) = "holding" /\ Phase(q) = "holding")
      => memory[p].epoch # memory[q].epoch

(* Nothing is written under an epoch that the registry has not seen.       *)
RegisteredBeforeUse == \A nonce \in spent : nonce[2] <= row.last

(* Each holder of an epoch is a process of the slot's owner.               *)
HoldersOwnTheSlot ==
  \A p \in Processes : Phase(p) = "holding" => row.owner = NodeOf(p)

(* What holds of every step: a row stays, keeps its owner and its first    *)
(* epoch, and its last epoch never goes back.                              *)
RowsOnlyAdvance ==
  [][/\ row'.last >= row.last
     /\ row # NoRow => row'.owner = row.owner /\ row'.first = row.first]_vars
=============================================================================
