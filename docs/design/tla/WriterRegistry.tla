--------------------------- MODULE WriterRegistry ---------------------------
(***************************************************************************)
(* Models one raft key, one 16-bit slot, and processes that each believe   *)
(* they are the slot's writer: an original, its clone, or a machine with a *)
(* restored disk. Processes store no epoch on disk, so a copied disk is    *)
(* just another process. They can crash at any time. The registry is a     *)
(* single row, updated in log order.                                       *)
(*                                                                         *)
(* A nonce is slot | epoch | count, and is used under a key derived from   *)
(* the raft key and a salt. The slot is constant here, so what must never  *)
(* repeat is <<salt, epoch, count>>.                                       *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Processes,     \* the set of processes
  MaxEpoch,      \* epochs are 1..MaxEpoch
  MaxCount,      \* writes per session
  MaxSessions,   \* sessions in total
  OneNode,       \* TRUE: all processes are clones of one node
                 \* FALSE: each is a different node, and their slots collide
  Incarnations,  \* FALSE: registrations carry no incarnation, so sessions look alike
  Gate,          \* FALSE: a process may write before its registration commits
  Salts,         \* FALSE: all sessions have the same salt
  Forgetting,    \* TRUE: the registry can roll back to an earlier state
  Restores,      \* TRUE: a new cluster can be restored from a backup
  Retirement,    \* FALSE: a restored cluster keeps using the backup's key
  MemoryCopies   \* TRUE: a running process can be cloned with its memory

ASSUME /\ MaxEpoch \in Nat /\ MaxCount \in Nat /\ MaxSessions \in Nat
       /\ {OneNode, Incarnations, Gate, Salts, Forgetting, Restores, Retirement, MemoryCopies}
            \subseteq BOOLEAN

VARIABLES
  memory,    \* memory[p]: the in-memory state of process p
  row,       \* the registry's row for the slot
  rows,      \* every earlier state of the row that a rollback or a restore can bring back
  retired,   \* TRUE once the key has left the key ring
  sessions,  \* the number of sessions opened so far
  spent,     \* every nonce used so far, with its salt
  reused     \* TRUE once any nonce has been used twice

vars == <<memory, row, rows, retired, sessions, spent, reused>>

-----------------------------------------------------------------------------

Absent == 0
NoRow  == [owner |-> "none", first |-> 0, last |-> 0, inc |-> Absent]
Off    == [phase |-> "off", epoch |-> 0, session |-> 0, count |-> 0]

KeepsHistory == Forgetting \/ Restores

NodeOf(p) == IF OneNode THEN "node" ELSE p
Phase(p)  == memory[p].phase

Init ==
  /\ memory   = [p \in Processes |-> Off]
  /\ row      = NoRow
  /\ rows     = IF KeepsHistory THEN {NoRow} ELSE {}
  /\ retired  = FALSE
  /\ sessions = 0
  /\ spent    = {}
  /\ reused   = FALSE

-----------------------------------------------------------------------------
(* The registry's dispatch, which mirrors WriterRegistry.decide.           *)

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
  /\ rows' = IF KeepsHistory THEN rows \cup {RowAfter(r)} ELSE rows

-----------------------------------------------------------------------------
(* A process opens a session: it reads the registry and chooses the next   *)
(* epoch. Other processes may register before it does. The session number  *)
(* is unique, and stands in for both the incarnation and the salt.         *)
Open(p) ==
  /\ Phase(p) = "off"
  /\ sessions < MaxSessions
  /\ row.last < MaxEpoch
  /\ sessions' = sessions + 1
  /\ memory' = [memory EXCEPT ![p] =
       [phase |-> "asking", epoch |-> row.last + 1, session |-> sessions + 1, count |-> 0]]
  /\ UNCHANGED <<row, rows, retired, spent, reused>>

(* The registration commits, and the process learns the outcome. If it is  *)
(* refused, the process has no session and may open another.               *)
Register(p) ==
  LET r == Registration(p) IN
  /\ Phase(p) = "asking"
  /\ ~retired
  /\ Commit(r)
  /\ memory' = [memory EXCEPT ![p] = IF Accepts(r) THEN [@ EXCEPT !.phase = "holding"] ELSE Off]
  /\ UNCHANGED <<retired, sessions, spent, reused>>

(* The registration commits, but the response is lost, so the process will *)
(* retry.                                                                  *)
RegisterUnanswered(p) ==
  /\ Phase(p) = "asking"
  /\ ~retired
  /\ RowAfter(Registration(p)) # row
  /\ Commit(Registration(p))
  /\ UNCHANGED <<memory, retired, sessions, spent, reused>>

(* Only a raft key in the key ring accepts writers.                        *)
RegisterRetired(p) ==
  /\ Phase(p) = "asking"
  /\ retired
  /\ memory' = [memory EXCEPT ![p] = Off]
  /\ UNCHANGED <<row, rows, retired, sessions, spent, reused>>

(* A process encrypts a commit with its next nonce, before it proposes     *)
(* that commit. The nonce is spent even if the leader refuses the commit,  *)
(* so a write depends neither on the log nor on the key ring.              *)
Write(p) ==
  LET nonce == <<IF Salts THEN memory[p].session ELSE 0, memory[p].epoch, memory[p].count + 1>> IN
  /\ Phase(p) \in (IF Gate THEN {"holding"} ELSE {"holding", "asking"})
  /\ memory[p].count < MaxCount
  /\ memory' = [memory EXCEPT ![p].count = @ + 1]
  /\ spent'  = spent \cup {nonce}
  /\ reused' = (reused \/ nonce \in spent)
  /\ UNCHANGED <<row, rows, retired, sessions>>

(* A process crashes at an arbitrary point, and loses its memory.          *)
Crash(p) ==
  /\ Phase(p) # "off"
  /\ memory' = [memory EXCEPT ![p] = Off]
  /\ UNCHANGED <<row, rows, retired, sessions, spent, reused>>

(* The registry rolls back to any earlier state, because the disks of a    *)
(* majority were rolled back in place.                                     *)
Revert ==
  /\ Forgetting
  /\ \E earlier \in rows \ {row} : row' = earlier
  /\ UNCHANGED <<memory, rows, retired, sessions, spent, reused>>

(* A new cluster starts from a backup, whose registry may lack the latest  *)
(* epochs. It retires the key. The processes of the old cluster may keep   *)
(* running, with the epochs that they hold.                                *)
Restore ==
  /\ Restores
  /\ \E earlier \in rows : row' = earlier
  /\ retired' = Retirement
  /\ UNCHANGED <<memory, rows, sessions, spent, reused>>

(* A memory snapshot of the running machine p is resumed as q. No registry *)
(* can tell the two apart, and they share the salt of identical messages.  *)
CloneMemory(p, q) ==
  /\ MemoryCopies
  /\ Phase(p) # "off"
  /\ Phase(q) = "off"
  /\ NodeOf(p) = NodeOf(q)
  /\ memory' = [memory EXCEPT ![q] = memory[p]]
  /\ UNCHANGED <<row, rows, retired, sessions, spent, reused>>

Next ==
  \/ \E p \in Processes :
       \/ Open(p)  \/ Register(p) \/ RegisterUnanswered(p) \/ RegisterRetired(p)
       \/ Write(p) \/ Crash(p)
  \/ \E p, q \in Processes : CloneMemory(p, q)
  \/ Revert
  \/ Restore

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants.                                                             *)

(* The main safety property.                                               *)
NoNonceReuse == ~reused

(* The reason it holds: no two processes hold the same epoch.              *)
OneHolderPerEpoch ==
  \A p, q \in Processes :
    (p # q /\ Phase(p) = "holding" /\ Phase(q) = "holding")
      => memory[p].epoch # memory[q].epoch

(* No nonce is used with an epoch that the registry has not seen.          *)
RegisteredBeforeUse == \A nonce \in spent : nonce[2] <= row.last

(* Only processes of the slot's owner hold an epoch.                       *)
HoldersOwnTheSlot ==
  \A p \in Processes : Phase(p) = "holding" => row.owner = NodeOf(p)

(* An action property: a row is never deleted, its owner and first epoch   *)
(* never change, and its last epoch never decreases.                       *)
RowsOnlyAdvance ==
  [][/\ row'.last >= row.last
     /\ row # NoRow => row'.owner = row.owner /\ row'.first = row.first]_vars
=============================================================================
