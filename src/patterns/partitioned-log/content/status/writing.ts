// Whether each partition takes writes, and which of Kafka's rules decides it.

import { counting, explain, formatMs, say } from '../../../../pattern-api/say.ts'
import type { Ruling } from '../../../../pattern-api/status.ts'
import { describeWithCuts } from '../../../../pattern-parts/status/messaging.ts'
import { findNoReply } from '../../../../pattern-parts/status/obstacles.ts'
import { findStrain, roundTrip } from '../../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { counted } from '../../../../text/sentences.ts'
import { brokerFields } from '../../protocol/broker/fields.ts'
import { CONTROLLER } from '../../protocol/config.ts'
import { producerFields } from '../../protocol/producer/producer.ts'
import { describeCluster, findDeposed, type Now, type Partition } from './survey.ts'

/** What keeps a producer's writes out of a partition until something is repaired. */
interface Block {
  readonly partition: number
  readonly cause?: LocalizedText | undefined
  readonly rule?: LocalizedText | undefined
}

const RULES = {
  noElection: {
    en: 'Without @controller, no leader can be elected.',
    fr: 'Sans @controller, aucun leader ne peut être élu.',
  },
  noCandidate: { en: 'No in-sync replica is left to lead.', fr: 'Il ne reste aucun réplica synchronisé à élire.' },
  frozenIsr: {
    en: 'Without @controller, the set of in-sync replicas cannot change.',
    fr: 'Sans @controller, la liste des réplicas synchronisés est figée.',
  },
  allReplicas: {
    en: 'Writes wait for every in-sync replica.',
    fr: 'Une écriture attend tous les réplicas synchronisés.',
  },
  noAcks: {
    en: 'With acks=0, records can be lost unnoticed.',
    fr: 'Avec acks=0, des messages peuvent se perdre en silence.',
  },
}

/** The running brokers that lead the partition, or are about to. */
function leadersOf({ canTalk, canSend }: Now, { acting, chosen, eligible }: Partition): string[] {
  const successors = chosen !== null && canSend(chosen, CONTROLLER) ? [chosen] : eligible
  return [...acting.map(({ id }) => id), ...successors.filter((id) => canTalk(id, CONTROLLER))]
}

/** Why this leader can never acknowledge a write, if it cannot. */
function findIsrRule({ config: { acks, minIsr }, canTalk }: Now, partition: Partition, leader: string) {
  if (acks !== 'all') return undefined
  if (partition.replicas.filter((id) => canTalk(id, leader)).length < minIsr)
    return {
      en: `With acks=all, a write needs ${minIsr} in-sync replicas.`,
      fr: `Avec acks=all, il faut ${minIsr} réplicas synchronisés.`,
    }
  const { isr } = partition.acting.find(({ id }) => id === leader) ?? partition
  const isComplete = isr.length >= minIsr && isr.every((id) => canTalk(id, leader))
  return isComplete || canTalk(leader, CONTROLLER) ? undefined : RULES.frozenIsr
}

function findBlock(now: Now, partition: Partition, producer: string): Block | undefined {
  const { index, replicas, chosen } = partition
  const leaders = leadersOf(now, partition)
  const [first] = leaders
  if (first === undefined) {
    if (!replicas.some(now.isRunning)) return { partition: index }
    if (chosen !== null && now.canSend(chosen, CONTROLLER))
      return {
        partition: index,
        rule: { en: `@${chosen} never learns that it leads.`, fr: `@${chosen} n’apprend jamais son élection.` },
      }
    const isHeard = replicas.some((id) => now.canTalk(id, CONTROLLER))
    return { partition: index, rule: isHeard ? RULES.noCandidate : RULES.noElection }
  }
  const rules = leaders.filter((id) => now.canTalk(producer, id)).map((id) => findIsrRule(now, partition, id))
  if (rules.length > 0) return rules.every(Boolean) ? { partition: index, rule: rules[0] } : undefined
  if (now.brokers.length > 1 && !now.brokers.some((id) => now.canTalk(producer, id)))
    return {
      partition: index,
      cause: { en: `@${producer} is cut off from every broker`, fr: `@${producer} ne communique avec aucun broker` },
    }
  const rule = {
    en: 'Only a partition’s leader takes writes.',
    fr: 'Seul le leader d’une partition accepte les écritures.',
  }
  return { partition: index, cause: findNoReply(now, producer, first), rule }
}

const NO_LEADER = { en: 'a leader is missing', fr: 'il manque un leader' }

export function findBlockedWrites(now: Now): Ruling | undefined {
  const { partitions, config } = now
  const producers = now.producers.filter(now.isRunning)
  const blocks = partitions.flatMap((partition) => producers.flatMap((id) => findBlock(now, partition, id) ?? []))
  const [block] = blocks
  if (!block) return undefined
  const cause = block.cause ?? describeCluster(now) ?? NO_LEADER
  const isTotal = blocks.length === partitions.length * producers.length
  if (config.acks === '0') {
    const effect = isTotal
      ? { en: 'no record is stored', fr: 'aucun message n’est stocké' }
      : { en: 'some records are not stored', fr: 'certains messages ne sont pas stockés' }
    return explain({ level: isTotal ? null : 'partly-down', cause, effect }, RULES.noAcks)
  }
  if (isTotal)
    return explain(
      { level: 'stopped', cause, effect: { en: 'no write succeeds', fr: 'aucune écriture n’aboutit' } },
      block.rule,
    )
  const closed = partitions.filter(
    ({ index }) => blocks.filter((one) => one.partition === index).length === producers.length,
  )
  const effect =
    closed.length > 0
      ? counted(
          closed.length,
          ['writes to # partition fail', 'writes to # partitions fail'],
          ['les écritures échouent dans # partition', 'les écritures échouent dans # partitions'],
        )
      : { en: 'some writes fail', fr: 'certaines écritures échouent' }
  return explain({ level: 'partly-down', cause, effect }, block.rule)
}

/** The strain that writes wait for, or else the mechanisms that are under way, in partitions that are not blocked. */
export function findHinderedWrites(now: Now): Ruling | undefined {
  const { config, producers, partitions, strain } = now
  const recovery = findElection(now) ?? findCopying(now) ?? findIsrChange(now) ?? findRetries(now)
  if (!strain) return recovery
  const strainBetween = (peersOf: (isr: readonly string[]) => readonly string[]) =>
    findStrain(
      now,
      partitions.flatMap(({ acting: [leader] }) =>
        leader ? peersOf(leader.isr).flatMap((id) => roundTrip(id, leader.id)) : [],
      ),
    )
  const ofProducers = config.acks !== '0' ? strainBetween(() => producers) : undefined
  const ofReplicas = config.acks === 'all' ? strainBetween((isr) => isr) : undefined
  if (!recovery && !ofProducers && !ofReplicas) return undefined
  return counting(describeWithCuts(now, strain), recovery?.says ?? (ofReplicas && RULES.allReplicas))
}

/** A broker that has lost its disk copies each log again before it rejoins the in-sync replicas. */
function findCopying({ brokers, partitions, nodes, folded, canTalk }: Now): Ruling | undefined {
  for (const broker of brokers.filter((id) => folded.restarts[id] === 1)) {
    const stored = partitions.filter(({ replicas }) => replicas.includes(broker))
    const isOutOfSync = ({ isr }: Partition) => !isr.includes(broker) || nodes[broker]?.state === 'registering'
    if (!stored.some((one) => isOutOfSync(one) && canTalk(broker, one.acting[0]?.id ?? ''))) continue
    const endOf = (id: string, index: number) => brokerFields.of(nodes[id])[`log${index}`]?.end ?? 0
    const copied = stored.reduce((sum, { index }) => sum + endOf(broker, index), 0)
    const total = stored.reduce((sum, { index, acting }) => sum + endOf(acting[0]?.id ?? broker, index), 0)
    if (copied < total)
      return say(
        'behind',
        `@${broker} lost records on its disk, and is copying them from the leaders. It has ${copied} of ${total}.`,
        `@${broker} a perdu des messages sur son disque, et les recopie depuis les leaders. Il en a ${copied} sur ${total}.`,
      )
  }
  return undefined
}

function findElection(now: Now): Ruling | undefined {
  const { partitions, config, producers, folded } = now
  for (const partition of partitions) {
    const { index } = partition
    const deposed = producers.map((producer) => findDeposed(now, partition, producer)).find(Boolean)
    if (deposed && config.acks !== 'all')
      return say(
        'degraded',
        `@${deposed} does not know that it no longer leads partition ${index}. With acks=${config.acks}, the writes that it accepts are lost.`,
        `@${deposed} ignore qu’il ne dirige plus la partition ${index}. Avec acks=${config.acks}, les écritures qu’il accepte sont perdues.`,
      )
  }
  const isLed = (partition: Partition) => {
    const leader = partition.acting[0]?.id
    return (
      leader !== undefined && leadersOf(now, partition).every((id) => partition.acting.some((one) => one.id === id))
    )
  }
  const vacant = partitions.filter((partition) => !isLed(partition))
  if (vacant.length === 0) return undefined
  if (folded.restarts[CONTROLLER])
    return say(
      null,
      '@controller has forgotten its past decisions, and the brokers ignore any new one that looks older than theirs.',
      '@controller a oublié ses décisions passées, et les brokers ignorent toute décision qui semble antérieure à celles qu’ils connaissent.',
    )
  const effect = counted(
    vacant.length,
    ['# partition needs a new leader', '# partitions need a new leader'],
    ['# partition attend un nouveau leader', '# partitions attendent un nouveau leader'],
  )
  const restarted = vacant.find(({ chosen }) => now.nodes[chosen ?? '']?.state === 'registering')?.chosen
  if (restarted) {
    const cause = {
      en: `@${restarted} has restarted and no longer leads`,
      fr: `@${restarted} a redémarré et n’est plus leader`,
    }
    return explain({ level: 'degraded', cause, effect })
  }
  const cause = describeCluster(now)
  if (!cause || vacant.every(({ chosen }) => chosen === null || now.canSend(chosen, CONTROLLER)))
    return say(
      'degraded',
      `${effect.en}, and @controller is appointing one.`,
      `${effect.fr}, que @controller est en train de désigner.`,
    )
  const { en, fr } = formatMs(config.sessionMs)
  const rule = {
    en: `@controller elects one after ${en} without heartbeats.`,
    fr: `@controller en élit un après ${fr} sans heartbeat.`,
  }
  return explain({ level: 'degraded', cause, effect }, rule)
}

function findIsrChange(now: Now): Ruling | undefined {
  const { partitions, config, canTalk } = now
  const { acks, minIsr } = config
  const cause = describeCluster(now)
  const isWaiting = partitions.some(({ acting, isr }) => isr.some((id) => !canTalk(id, acting[0]?.id ?? '')))
  if (isWaiting && cause) {
    const effect =
      acks === 'all'
        ? { en: 'writes are held up', fr: 'des écritures sont retenues' }
        : { en: 'consumers cannot read new records', fr: 'les nouveaux messages restent illisibles' }
    const rule = {
      en: 'A record is committed once every in-sync replica has it.',
      fr: 'Un message n’est validé qu’une fois copié par tous les réplicas synchronisés.',
    }
    return explain({ level: acks === 'all' ? 'degraded' : 'behind', cause, effect }, rule)
  }
  const short = partitions.find(({ isr }) => isr.length < minIsr)
  if (!short) return undefined
  const en = `Partition ${short.index} has only ${short.isr.length} of the ${minIsr} in-sync replicas that it needs`
  const fr = `La partition ${short.index} manque de réplicas synchronisés (${short.isr.length} sur les ${minIsr} requis)`
  return acks === 'all'
    ? say(
        'degraded',
        `${en}, and rejects writes until another catches up.`,
        `${fr}, et rejette les écritures jusqu’à ce qu’un autre rattrape son retard.`,
      )
    : say(
        'behind',
        `${en}, so consumers cannot read its new records.`,
        `${fr}, donc ses nouveaux messages restent illisibles.`,
      )
}

function findRetries({ producers, nodes }: Now): Ruling | undefined {
  const held = producers.reduce((sum, id) => sum + (producerFields.of(nodes[id]).held ?? 0), 0)
  if (held === 0) return undefined
  const { en, fr } = counted(held, ['# record is', '# records are'], ['# message attend', '# messages attendent'])
  return say(
    'degraded',
    `Every partition has a leader, but ${en} still waiting to be resent.`,
    `Chaque partition a un leader, mais ${fr} encore un nouvel envoi.`,
  )
}
