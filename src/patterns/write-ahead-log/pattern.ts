// Write-ahead log: a database appends each write to a log on disk, and replays the log after a crash.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { inTurn } from '../../pattern-api/requestButton.ts'
import { describeRead, isWrite } from '../../pattern-parts/requestResults.ts'
import { takesNumber } from '../../pattern-parts/takesNumber.ts'
import { CLIENT_NAME, linkFactory } from '../../pattern-parts/topologies.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { survivingACrash } from './content/walkthroughs/survivingACrash.ts'
import { parameters } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

const KEYS = ['a', 'b', 'c', 'd'] as const

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'everyWrite',
      title: { en: 'fsync on every write', fr: 'fsync à chaque écriture' },
      summary: {
        en: 'The database flushes each write to disk with its own fsync call, then acknowledges it.',
        fr: 'La base appelle fsync pour chaque écriture, et ne l’acquitte qu’une fois qu’elle est sur le disque.',
      },
    },
    {
      id: 'group',
      title: { en: 'Group commit', fr: 'Group commit (validation groupée)' },
      summary: {
        en: 'Writes that arrive while the disk is busy share the next fsync, and are acknowledged together.',
        fr: 'Les écritures qui arrivent pendant que le disque est occupé partagent le fsync suivant, puis sont acquittées ensemble.',
      },
    },
    {
      id: 'background',
      title: { en: 'Asynchronous commit (periodic fsync)', fr: 'Commit asynchrone (fsync périodique)' },
      summary: {
        en: 'The database acknowledges each write immediately, and flushes its log to disk at regular intervals.',
        fr: 'La base acquitte chaque écriture immédiatement, et appelle fsync à intervalles réguliers.',
      },
    },
  ],
  parameters,
  challenges,
  remedies,
  describeResult: describeRead,
  acknowledgesWrite: isWrite,
  impact: statusRules,
  situations,
  usualFaults: ['crash', 'diskCorrupt', 'diskFull'],
  walkthroughs: [survivingACrash],
  claims,
  describeChange,
  operations: {
    put: { arguments: 'assignment', example: { a: 7 }, title: { en: 'Set a value', fr: 'Affecter une valeur' } },
    add: {
      arguments: 'assignment',
      example: { a: 1 },
      check: takesNumber(),
      title: { en: 'Increment a value', fr: 'Incrémenter une valeur' },
    },
    get: { arguments: 'named', example: { key: 'a' }, title: { en: 'Read a key', fr: 'Lire une clé' } },
    delete: { arguments: 'named', example: { key: 'a' }, title: { en: 'Delete a key', fr: 'Supprimer une clé' } },
  },
  requestButton: ({ changes }) =>
    changes === 'add' ? { operation: 'add' } : { arguments: (count) => ({ [inTurn(KEYS, count)]: 10 + count }) },
  // Nine consecutive writes have different values, so a value identifies the write that survived.
  workload: ({ changes }) => ({
    next: (random, count) => ({
      client: 'client',
      operation: {
        type: changes === 'add' ? 'add' : 'put',
        key: KEYS[random.int(0, KEYS.length - 1)] as string,
        value: 1 + ((4 * count) % 9),
      },
    }),
  }),
  charts,
  captions,
  metrics,
  untilMs: 10_000,
  speed: 0.1,
  topology: (settings) => ({
    nodes: [
      { id: 'client', role: 'client', name: CLIENT_NAME },
      { id: 'store', role: 'store', name: nodeName('the database', 'la base de données') },
    ],
    links: [linkFactory(settings)('client', 'store')],
    arrangement: 'columns',
  }),
})
