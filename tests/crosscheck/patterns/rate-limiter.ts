// A naive check of the rate limiter's claim: in no period does it forward more requests than the limit allows.

import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../../src/sim/time.ts'
import { type CrossCheck, eventsOf, type NaiveCheck } from '../naiveCheck.ts'

function limitOf(settings: Settings, variant: string) {
  const isBucket = variant.endsWith('Bucket')
  const rate = Number(settings.rate)
  // A rate cannot be measured over less than the interval between two calls, so the period is at least that long.
  const periodUs = isBucket ? US_PER_S : Math.max(Number(settings.window) * US_PER_MS, Math.floor(US_PER_S / rate))
  return { periodUs, limit: Math.max(1, (rate * periodUs) / US_PER_S) + (isBucket ? Number(settings.burst) : 0) }
}

const withinLimit: NaiveCheck = ({ trace, settings, run }) => {
  const { periodUs, limit } = limitOf(settings, run.variant)
  const exceedsLimit = (...types: readonly string[]) => {
    const sent = eventsOf(trace, 'message.sent').filter(
      ({ from, message }) => from === 'limiter' && types.includes(message.type),
    )
    return sent.some((first) => sent.filter(({ t }) => first.t <= t && t < first.t + periodUs).length > limit)
  }
  if (exceedsLimit('request')) return 'violated'
  return exceedsLimit('request', 'rejected') ? 'held' : 'untested'
}

export const crossCheck: CrossCheck = {
  claims: { 'within-limit': withinLimit },
  derived: {
    'within-limit': ({ all, event, settings, variant }) => {
      const { periodUs, limit } = limitOf(settings, variant)
      const admitted = all('message.sent').filter(({ to, t }) => to === 'service' && t > event.t - periodUs)
      return [admitted.length, Math.floor(limit), periodUs / US_PER_MS]
    },
  },
  typedRequest: () => 'ask client request',
}
