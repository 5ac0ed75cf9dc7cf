import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy } from '../../../sim/claim.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { isAccount } from '../protocol/accounts.ts'
import { explainDisagreement } from './accounts.ts'
import { describeLearntDecision, explainBlocking } from './blockingAccount.ts'
import { atomicOnceTested, moneyConserved } from './safety.ts'
import { allRestartInTime, terminates } from './termination.ts'
import { explainWrongTotal } from './totalAccount.ts'

const DURABLE_LOGS = {
  en: 'The coordinator logs its decisions, and no disk loses a forced write. Messages may be lost or delayed, and nodes may crash.',
  fr: 'Le coordinateur journalise ses décisions, et aucun disque ne perd une écriture forcée. Les messages peuvent être perdus ou retardés, et les nœuds peuvent planter.',
}

export const claims: readonly Claim<TwoPhaseSettings>[] = [
  {
    id: 'atomic',
    title: { en: 'Atomicity', fr: 'Atomicité' },
    kind: 'safety',
    sentence: {
      en: 'All the banks reach the same outcome, which is the one reported to the client. No bank reverses its decision, and no transfer is made twice.',
      fr: 'Toutes les banques aboutissent au même résultat, celui qui est annoncé au client. Aucune ne revient sur sa décision, et aucun virement n’est effectué deux fois.',
    },
    assumes: DURABLE_LOGS,
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainDisagreement,
    counterexample: 'forgotten-decision',
    promised: (settings) => settings.decisionLog,
    monitor: () => atomicOnceTested,
  },
  {
    id: 'money-conserved',
    title: { en: 'Total balance invariant', fr: 'Invariant du solde total' },
    kind: 'safety',
    sentence: {
      en: 'The balances always add up to the initial total. The two banks do not commit at exactly the same moment, so a transfer counts as complete as soon as one of them has committed.',
      fr: 'La somme des soldes reste égale au total de départ. Comme les deux banques ne valident pas au même instant, un virement est considéré comme effectué dès que l’une d’elles l’a validé.',
    },
    assumes: DURABLE_LOGS,
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainWrongTotal,
    counterexample: 'forgotten-decision',
    promised: (settings) => settings.decisionLog,
    monitor: () =>
      exercisedBy(
        (event) => event.type === 'disk.written' && event.node !== 'coordinator' && isAccount(event.key),
        moneyConserved,
      ),
  },
  {
    id: 'decides',
    title: { en: 'Termination', fr: 'Terminaison' },
    kind: 'liveness',
    sentence: {
      en: 'A bank that has voted yes learns the decision and releases its locks within a bounded time, which depends on the timeouts.',
      fr: 'Une banque qui a voté oui apprend la décision et libère ses verrous en un temps borné, qui dépend des timeouts.',
    },
    assumes: {
      en: 'Crashed nodes restart within five seconds, and all other faults end. The decision timeout is above 0, so banks ask for a missing decision.',
      fr: 'Les nœuds qui plantent redémarrent dans les cinq secondes, et toutes les autres pannes prennent fin. Le timeout de la décision n’est pas nul : les banques réclament donc une décision qui tarde.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    failure: {
      en: 'A bank voted yes but never learned the decision. It cannot decide alone, so its account stays locked.',
      fr: 'Une banque a voté oui, mais n’a jamais appris la décision. Comme elle ne peut pas décider seule, son compte reste verrouillé.',
    },
    explain: explainBlocking,
    candidates: ['cooperativeTermination'],
    describeUnblocking: describeLearntDecision,
    counterexample: 'blocked-for-good',
    promised: (settings, _, interventions) => settings.decisionTimeout > 0 && allRestartInTime(interventions),
    monitor: terminates,
  },
]
