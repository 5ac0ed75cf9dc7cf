import {
  accountsAt,
  balanceOnDisk,
  isAccount,
  participantsOf,
} from '../../patterns/two-phase-commit/protocol/accounts.ts'
import { readLog, recordOf } from '../../patterns/two-phase-commit/protocol/log.ts'
import { COORDINATOR } from '../../patterns/two-phase-commit/protocol/messages.ts'
import {
  inDoubt,
  type ParticipantRecord,
  participantFields,
} from '../../patterns/two-phase-commit/protocol/participant.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import type { Display, Field, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'
import { helpers } from './helpers.ts'

const tx: Field = {
  type: 'integer',
  help: { en: 'The id of the transaction.', fr: 'L’identifiant de la transaction.' },
}

/** The bank's state, balances and locks all come from its disk. */
function display({ input, event, previous, disk }: StepSummary): Display {
  const log = readLog<ParticipantRecord>(disk)
  const accounts = accountsAt(input.id, participantsOf(input.nodes))
  const balances = Object.fromEntries(accounts.map((account) => [account, balanceOnDisk(disk[account])]))
  const latest = recordOf(log, Number(event.tx ?? event.about))?.record
  return {
    state: inDoubt(log).length > 0 ? 'prepared' : (latest ?? previous?.state ?? 'working'),
    fields: participantFields.show({ balances, log, queue: [], refuses: false }),
  }
}

export const contract = defineContract<TwoPhaseTrace>()({
  role: 'participant',
  others: [COORDINATOR],
  settings: {
    decisionTimeout: {
      type: 'integer',
      help: {
        en: 'How long to wait for a decision before asking for it, in ms.',
        fr: 'La durée d’attente d’une décision avant de la réclamer, en ms.',
      },
    },
  },
  receives: {
    PREPARE: {
      help: {
        en: 'The coordinator asks for this bank’s vote.',
        fr: 'Le coordinateur demande le vote de cette banque.',
      },
      fields: {
        tx,
        work: {
          type: { listOf: { listOf: 'json' } },
          help: {
            en: "The changes at this bank, as `[account, amount]` pairs. A debit is negative: `[['a', -100]]`.",
            fr: "Les modifications propres à cette banque, sous forme de paires `[compte, montant]`. Un débit est négatif : `[['a', -100]]`.",
          },
        },
      },
    },
    GLOBAL_COMMIT: {
      help: {
        en: 'The coordinator has decided to commit. It repeats this until it receives `ACK`.',
        fr: 'Le coordinateur a décidé de valider. Il répète ce message jusqu’à recevoir `ACK`.',
      },
      fields: { tx },
    },
    GLOBAL_ABORT: {
      help: {
        en: 'The coordinator has decided to abort. This can arrive before the `PREPARE`.',
        fr: 'Le coordinateur a décidé d’annuler. Ce message peut arriver avant le `PREPARE`.',
      },
      fields: { tx },
    },
  },
  sends: {
    VOTE_COMMIT: {
      to: [COORDINATOR],
      help: {
        en: 'Votes yes, which is a promise to commit if asked to.',
        fr: 'Vote oui : la banque s’engage à valider si on le lui demande.',
      },
      fields: { tx },
    },
    VOTE_ABORT: {
      to: [COORDINATOR],
      help: { en: 'Votes no, which aborts the transaction.', fr: 'Vote non, ce qui annule la transaction.' },
      fields: {
        tx,
        why: {
          type: { oneOf: ['funds', 'locked'] },
          help: {
            en: 'The reason given to the client: insufficient funds, or a locked account.',
            fr: 'Le motif transmis au client : solde insuffisant ou compte verrouillé.',
          },
        },
      },
    },
    ACK: { to: [COORDINATOR], help: { en: 'Acknowledges a decision.', fr: 'Acquitte une décision.' }, fields: { tx } },
    DECISION_REQUEST: {
      to: [COORDINATOR],
      help: {
        en: 'Asks for the decision. The coordinator does not reply while it is still waiting for votes.',
        fr: 'Réclame la décision. Le coordinateur ne répond pas tant qu’il attend des votes.',
      },
      fields: { tx },
    },
  },
  timers: {
    decisionTimeout: {
      en: 'The decision has not arrived in time. `about` is the transaction’s id.',
      fr: 'La décision n’est pas arrivée à temps. `about` est l’identifiant de la transaction.',
    },
  },
  records: {
    'log *': {
      type: {
        object: {
          tx: 'integer',
          record: { oneOf: ['prepared', 'committed', 'aborted'] },
          work: { listOf: { listOf: 'json' } },
          past: { oneOf: [0] },
        },
      },
      help: {
        en: 'The log. Use `node.readLog`, `node.logPrepared`, `node.logCommitted` and `node.logAborted`.',
        fr: 'Le journal. Utilisez `node.readLog`, `node.logPrepared`, `node.logCommitted` et `node.logAborted`.',
      },
    },
    '*': {
      type: 'integer',
      isReserved: isAccount,
      help: {
        en: 'A balance, under the name of its account. Use `node.balanceOf` and `node.logCommitted`.',
        fr: 'Un solde, sous le nom de son compte. Utilisez `node.balanceOf` et `node.logCommitted`.',
      },
    },
  },
  helpers,
  display,
})
