// The blank page: any workload, with its contract and its claims, but with no checks.
import { captions } from '../../patterns/blank-page/content/captions.ts'
import type { BlankSettings } from '../../patterns/blank-page/parameters.ts'
import { workloadOf, workloads } from '../../patterns/blank-page/workloads/workloads.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { workloadContract } from '../common/workloadContract.ts'
import type { BlankPage, ExerciseSetup } from '../exercise.ts'
import { BLANK_PAGE } from './card.ts'
import { STARTERS } from './starters.ts'

const OPENING_WORKLOAD = 'broadcast'

const INVITATION: LocalizedText = {
  en: 'Every node runs your program, with any messages, timers and disk records. Try to break it with a partition or a crash, then improve it.',
  fr: 'Chaque nœud exécute votre programme, avec les messages, temporisateurs et enregistrements de votre choix. Essayez de le mettre en défaut par une partition ou un crash, puis améliorez-le.',
}

function defineWorkload(variant: string): ExerciseSetup {
  const template = STARTERS[variant]
  if (!template) throw new Error(`The workload “${variant}” has no starter.`)
  const contract = workloadContract(variant)
  const requests = Object.entries(contract.receives).map(([name, { help }]) => ({
    en: `\`${name}\`: ${help.en}`,
    fr: `\`${name}\` : ${help.fr}`,
  }))
  return {
    variant,
    template,
    contract,
    task: [workloadOf(variant).variant.summary, ...requests, INVITATION],
    claims: [],
    // The page keeps its pattern when the workload changes, so the captions follow the run's variant.
    captions: (settings, current) => captions(settings as BlankSettings, current),
  }
}

export const blankPage: BlankPage = {
  ...BLANK_PAGE,
  workloads: [
    defineWorkload(OPENING_WORKLOAD),
    ...workloads.flatMap(({ variant: { id } }) => (id === OPENING_WORKLOAD ? [] : defineWorkload(id))),
  ],
}
