// Which values a quorum read may return, and how many crashes reads and writes tolerate (DeCandia et al. 2007, §4.5).
import { ids } from '../../pattern-parts/topologies.ts'
import { NO_REPAIRS } from '../../patterns/quorum-store/content/situations.ts'
import { preferenceList } from '../../patterns/quorum-store/protocol/ring.ts'
import type { QuorumTrace } from '../../patterns/quorum-store/protocol/trace.ts'
import { pick, type Random, shuffle } from '../../sim/random.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted } from '../../text/sentences.ts'
import type { Kind, Script, Simulate } from '../kind.ts'
import { range } from '../numbers.ts'
import { listOrNone, toOptions } from '../wording.ts'

interface Sizes {
  readonly N: number
  readonly R: number
  readonly W: number
}

interface Write {
  readonly value: string
  /** 3 for Replica 3. */
  readonly replicas: readonly number[]
}

interface Facts extends Sizes {
  /** Oldest first. The first reaches every replica, and no other reaches more than W. */
  readonly writes: readonly Write[]
}

type MistakeId = 'equalOverlaps' | 'alwaysFresh' | 'needsMajorities' | 'rollsBack' | 'anyMinority' | 'swapsQuorums'

/** Long enough for a request to time out. */
const SLOT_MS = 200
const startOf = (slot: number) => 20 + slot * SLOT_MS

const ALL_SIZES: readonly Sizes[] = range(3, 6).flatMap((N) =>
  range(1, N).flatMap((R) => range(1, N - 1).map((W) => ({ N, R, W }))),
)

const hasMajorities = ({ N, R, W }: Sizes) => 2 * Math.min(R, W) > N

const AIMS: Readonly<Record<string, (sizes: Sizes) => boolean>> = {
  'too-small': ({ N, R, W }) => R + W < N,
  equal: ({ N, R, W }) => R + W === N,
  uneven: (sizes) => sizes.R + sizes.W === sizes.N + 1 && !hasMajorities(sizes),
  'failed-write': ({ N, R, W }) => R + W > N && R < N && W > 1,
  crashes: ({ N, R, W }) => R + W >= N && R !== W,
}

/** A client uses the replicas as coordinators in this order, and a coordinator is always in its own quorum. */
const coordinatorsOf = (N: number) => preferenceList(ids('r', N), 'x', N).map((id) => Number(id.slice(1)))

function drawFacts(random: Random, caseId: string): Facts {
  const { N, R, W } = pick(random, ALL_SIZES.filter(AIMS[caseId] ?? (() => true)))
  const lastFails = caseId === 'failed-write' || (caseId === 'crashes' && W > 1 && random.chance(50))
  const values = shuffle(random, range(1, 9)).map((digit) => `${digit}0`)
  const coordinators = coordinatorsOf(N)
  const writes = [N, W, lastFails ? random.int(1, W - 1) : W].map((count, at) => ({
    value: values[at] ?? '',
    replicas: [...coordinators.slice(at, at + 1), ...shuffle(random, coordinators.toSpliced(at, 1))]
      .slice(0, count)
      .sort(),
  }))
  return { N, R, W, writes }
}

const succeeds = ({ replicas }: Write, { W }: Sizes) => replicas.length >= W

/** The position of the newest write that the replica has. */
const versionOn = ({ writes }: Facts, replica: number) =>
  writes.findLastIndex(({ replicas }) => replicas.includes(replica))

const stalestFirst = (facts: Facts) =>
  range(1, facts.N).sort((first, second) => versionOn(facts, first) - versionOn(facts, second))

function toScript({ N, R, W }: Sizes, clients: number, slots: number, interventions: readonly string[]): Script {
  const parameters = { ...NO_REPAIRS, replicas: N, N, R, W, clients, requestTimeout: 100 }
  return { variant: 'cassandra', parameters, untilMs: startOf(slots), interventions }
}

/**
 * After the writes, each replica coordinates one read, and hears only from the stalest of the others. If any quorum
 * returns that replica's value, this one does.
 */
function scriptReads(facts: Facts): Script {
  const { N, R, writes } = facts
  const coordinators = coordinatorsOf(N)
  const reads = range(0, N - 1).map((turn) => {
    const coordinator = coordinators[(writes.length + turn) % N] ?? 0
    return { operation: 'get key=x', replicas: [...new Set([coordinator, ...stalestFirst(facts)])].slice(0, R) }
  })
  const requests = [...writes.map(({ value, replicas }) => ({ operation: `put x=${value}`, replicas })), ...reads]
  const interventions = requests.flatMap(({ operation, replicas }, slot) => {
    const coordinator = coordinators[slot % N]
    const span = `from ${startOf(slot) + 10}ms to ${startOf(slot) + 50}ms`
    const others = range(1, N).filter((replica) => !replicas.includes(replica))
    return [
      `ask client ${operation} at ${startOf(slot)}ms`,
      ...others.map((other) => `cut r${coordinator}->r${other} ${span}`),
    ]
  })
  return toScript(facts, 1, requests.length, interventions)
}

/** Returns the most crashes under which a read succeeds, and a write. The coordinator never crashes. */
function tryCrashes(sizes: Sizes, simulate: Simulate): number[] {
  const [, ...others] = coordinatorsOf(sizes.N)
  const served = range(1, others.length).flatMap((count) => {
    const crashes = others.slice(0, count).map((replica) => `crash r${replica} at 10ms`)
    const script = toScript(sizes, 2, 1, [...crashes, 'ask client get key=x at 20ms', 'ask client2 put x=1 at 20ms'])
    return simulate<QuorumTrace>(script).flatMap((event) =>
      event.type === 'operation.completed' && event.outcome === 'ok' ? [{ client: event.client, count }] : [],
    )
  })
  return ['client', 'client2'].map((reader) => served.findLast(({ client }) => client === reader)?.count ?? 0)
}

/** The replicas that have no newer write than this one. */
const atMost = (facts: Facts, version: number) =>
  range(1, facts.N).filter((replica) => versionOn(facts, replica) <= version)

const isStored = (facts: Facts, version: number) => range(1, facts.N).some((one) => versionOn(facts, one) === version)

function possibleValues(facts: Facts, mistake?: MistakeId): string[] {
  const { N, R, W } = facts
  const writes = facts.writes.filter((write) => mistake !== 'rollsBack' || succeeds(write, facts))
  const believed = { ...facts, writes }
  const trustsOverlap = mistake === 'alwaysFresh' || (mistake === 'equalOverlaps' && R + W === N)
  const oldest = trustsOverlap ? writes.findLastIndex((write) => succeeds(write, facts)) : 0
  const needed = mistake === 'needsMajorities' && R + W > N && !hasMajorities(facts) ? 1 : R
  return writes
    .filter(
      (_, version) => version >= oldest && isStored(believed, version) && atMost(believed, version).length >= needed,
    )
    .map(({ value }) => value)
}

function toleratedCrashes({ N, R, W }: Sizes, mistake?: MistakeId): number[] {
  if (mistake === 'anyMinority') return [R, W].map(() => Math.floor((N - 1) / 2))
  return mistake === 'swapsQuorums' ? [N - W, N - R] : [N - R, N - W]
}

function explainOverlap({ N, R, W }: Sizes): LocalizedText {
  const sum = `R\u00a0+\u00a0W\u00a0=\u00a0${R + W}`
  return R + W > N
    ? {
        en: `${sum} is greater than N, so every read quorum includes a replica of the last successful write.`,
        fr: `${sum} dépasse N : tout quorum de lecture contient donc un réplica de la dernière écriture réussie.`,
      }
    : {
        en: `${sum} is not greater than N, so a read quorum can miss every replica of a successful write.`,
        fr: `${sum} ne dépasse pas N : un quorum de lecture peut donc manquer tous les réplicas d’une écriture réussie.`,
      }
}

function explainValue(facts: Facts, write: Write, version: number): LocalizedText {
  const { value } = write
  if (!isStored(facts, version))
    return {
      en: `${value} is impossible: it has been overwritten everywhere.`,
      fr: `${value} est impossible : cette valeur a été écrasée partout.`,
    }
  const candidates = stalestFirst(facts).slice(0, atMost(facts, version).length)
  if (candidates.length < facts.R) {
    const few = counted(
      candidates.length,
      ['# replica has', '# replicas have'],
      ['seul # réplica n’a', 'seuls # réplicas n’ont'],
    )
    return {
      en: `${value} is impossible: a read needs ${facts.R} responses, and only ${few.en} nothing newer.`,
      fr: `${value} est impossible : une lecture attend ${facts.R} réponses, et ${few.fr} rien de plus récent.`,
    }
  }
  const quorum = listOrNone(candidates.slice(-facts.R).sort())
  const from = facts.R === 1 ? { en: 'replica', fr: 'le réplica' } : { en: 'replicas', fr: 'les réplicas' }
  const kept = succeeds(write, facts)
    ? { en: '', fr: '' }
    : { en: ' Its write timed out, but was not rolled back.', fr: ' Son écriture a expiré, mais n’a pas été annulée.' }
  return {
    en: `${value} is possible, for example from ${from.en} ${quorum.en}.${kept.en}`,
    fr: `${value} est possible, par exemple avec ${from.fr} ${quorum.fr}.${kept.fr}`,
  }
}

function explain(facts: Facts): LocalizedText[] {
  const { N, R, W, writes } = facts
  const held = range(1, N).map((replica) => writes[versionOn(facts, replica)]?.value ?? '')
  return [
    explainOverlap(facts),
    {
      en: `Replicas 1 to ${N} now hold ${listOrNone(held).en}.`,
      fr: `Les réplicas 1 à ${N} contiennent maintenant ${listOrNone(held).fr}.`,
    },
    ...writes.map((write, version) => explainValue(facts, write, version)),
    {
      en: `A request needs its whole quorum. So the number of crashes tolerated is N\u00a0−\u00a0R\u00a0=\u00a0${N - R} for reads, and N\u00a0−\u00a0W\u00a0=\u00a0${N - W} for writes.`,
      fr: `Une requête a besoin de tout son quorum. Le nombre de pannes tolérées est donc N\u00a0−\u00a0R\u00a0=\u00a0${N - R} en lecture, et N\u00a0−\u00a0W\u00a0=\u00a0${N - W} en écriture.`,
    },
  ]
}

export const quorums: Kind<Facts, MistakeId> = {
  cases: {
    'too-small': { catches: 'alwaysFresh' },
    equal: { catches: 'equalOverlaps' },
    uneven: { catches: 'needsMajorities' },
    'failed-write': { catches: 'rollsBack' },
    crashes: { catches: 'anyMinority' },
  },
  corrections: {
    equalOverlaps: {
      en: 'R + W = N is not enough: the two quorums can then be exactly each other’s complement.',
      fr: 'R + W = N ne suffit pas : les deux quorums peuvent alors être exactement complémentaires.',
    },
    alwaysFresh: {
      en: 'A read is only sure to see a successful write if R + W > N.',
      fr: 'Une lecture n’est sûre de voir une écriture réussie que si R + W > N.',
    },
    needsMajorities: {
      en: 'The quorums overlap whenever R + W > N, even if one of them is not a majority.',
      fr: 'Les quorums se recoupent dès que R + W > N, même si l’un d’eux n’est pas une majorité.',
    },
    rollsBack: {
      en: 'A write that misses its quorum is not rolled back, so a read may still return it.',
      fr: 'Une écriture qui n’atteint pas son quorum n’est pas annulée : une lecture peut donc la renvoyer.',
    },
    anyMinority: {
      en: 'A request does not need a majority of the replicas. A read needs R of them, and a write W.',
      fr: 'Une requête n’a pas besoin d’une majorité de réplicas. Il en faut R à une lecture, et W à une écriture.',
    },
    swapsQuorums: {
      en: 'The crashes that reads tolerate depend on R, and those that writes tolerate on W.',
      fr: 'Les pannes que tolèrent les lectures dépendent de R, et celles que tolèrent les écritures, de W.',
    },
  },
  figure: 'speed=0.1&height=520,580',

  observe(random, simulate, caseId) {
    const facts = drawFacts(random, caseId)
    const script = scriptReads(facts)
    const returned = simulate<QuorumTrace>(script).flatMap((event) =>
      event.type === 'operation.completed' ? [String(event.value)] : [],
    )
    const values = facts.writes.map(({ value }) => value).filter((value) => returned.includes(value))
    return [{ facts, key: [values, ...tryCrashes(facts, simulate)], script, fromMs: startOf(1), toMs: script.untilMs }]
  },

  ask: (facts) => {
    const [n, r, w] = (['N', 'R', 'W'] as const).map((name) => `${name}\u00a0=\u00a0${facts[name]}`)
    return {
      prompt: {
        en: `With ${n}, ${r} and ${w}, which values may a read return?`,
        fr: `Avec ${n}, ${r} et ${w}, quelles valeurs une lecture peut-elle renvoyer ?`,
      },
      setting: {
        en: `A leaderless store keeps x on replicas 1 to ${facts.N}. A client makes these three writes, one after another, and then reads x. Also say how many replicas can be down, at most, for a read to succeed, and for a write.`,
        fr: `Une base sans leader conserve x sur les réplicas 1 à ${facts.N}. Un client fait ces trois écritures, l’une après l’autre, puis lit x. Indiquez aussi combien de réplicas, au plus, peuvent être en panne sans faire échouer une lecture, puis une écriture.`,
      },
      given: {
        type: 'table',
        head: [
          { en: 'Write', fr: 'Écriture' },
          { en: 'Replicas reached', fr: 'Réplicas atteints' },
          { en: 'Result', fr: 'Résultat' },
        ],
        rows: facts.writes.map((write) => [
          `x\u00a0=\u00a0${write.value}`,
          write.replicas.join(', '),
          succeeds(write, facts) ? { en: 'Succeeds', fr: 'Réussit' } : { en: 'Times out', fr: 'Expire' },
        ]),
      },
      convention: {
        en: 'A read returns the most recently written value among the first R responses, which may come from any replicas. Quorums are strict: no other node stands in. After these writes, nothing changes a replica: there is no read repair or hinted handoff.',
        fr: 'Une lecture renvoie la valeur écrite le plus récemment parmi les R premières réponses, qui peuvent venir de n’importe quels réplicas. Les quorums sont stricts : aucun autre nœud ne sert de remplaçant. Après ces écritures, rien ne modifie un réplica : ni read repair, ni hinted handoff.',
      },
      fields: [
        {
          type: 'several',
          label: { en: 'Values that the read may return', fr: 'Valeurs que la lecture peut renvoyer' },
          options: toOptions(facts.writes.map(({ value }) => value)),
        },
        { type: 'number', label: { en: 'Crashes that reads tolerate', fr: 'Pannes tolérées en lecture' } },
        { type: 'number', label: { en: 'Crashes that writes tolerate', fr: 'Pannes tolérées en écriture' } },
      ],
    }
  },

  solve: (facts, mistake) => [possibleValues(facts, mistake), ...toleratedCrashes(facts, mistake)],

  explain,

  describeReplay: () => ({
    en: 'After the writes, each replica coordinates one read, with the stalest quorum that includes it.',
    fr: 'Après les écritures, chaque réplica coordonne une lecture, avec le quorum le plus en retard qui le contienne.',
  }),
}
