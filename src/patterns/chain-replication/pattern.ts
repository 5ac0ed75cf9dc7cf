// Chain replication, with CRAQ: writes enter at the head of a line of servers, and are committed at its tail.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { describeRead, isWrite } from '../../pattern-parts/requestResults.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { operations, requestButton, workload } from './content/operations.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { topology } from './content/topology.ts'
import { headToTail } from './content/walkthroughs/headToTail.ts'
import { parameters } from './parameters.ts'

export default definePattern({
  card,
  roles,
  parameters,
  topology,
  operations,
  requestButton,
  workload,
  claims,
  remedies,
  describeResult: describeRead,
  acknowledgesWrite: isWrite,
  impact: statusRules,
  captions,
  situations,
  challenges,
  walkthroughs: [headToTail],
  variants: [
    {
      id: 'tail',
      title: { en: 'Reads at the tail', fr: 'Lectures en queue' },
      summary: {
        en: 'Only the tail answers reads, so they see only committed writes.',
        fr: 'Seule la queue répond aux lectures, qui ne voient donc que des écritures validées.',
      },
    },
    {
      id: 'anyNode',
      title: { en: 'Reads anywhere', fr: 'Lectures partout' },
      summary: {
        en: 'Any server answers from its own copy, without checking what is committed.',
        fr: 'Chaque serveur répond avec sa propre copie, sans vérifier ce qui est validé.',
      },
    },
    {
      id: 'craq',
      title: { en: 'CRAQ', fr: 'CRAQ' },
      summary: {
        en: 'Any server answers, but one with a dirty version first asks the tail which version is committed.',
        fr: 'Chaque serveur répond, mais celui qui a une version sale demande d’abord à la queue laquelle est validée.',
      },
    },
  ],
  untilMs: 15_000,
  speed: 0.25,
})
